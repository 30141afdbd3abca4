package io.quorate.crypto.keystore;

import io.quorate.crypto.file.FilePresence;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory of key files. Names are 1 to 64 of {@code A-Z a-z 0-9 . _ -}. Thread-safe. If several processes store a
 * key under the same name at the same time, exactly one succeeds.
 *
 * <p>Every method throws {@link KeystoreException} for errors that the operator has to fix.
 */
public final class Keystore {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final String EXTENSION = ".json";

    private final Path directory;
    private final ScryptCost cost;
    private final SecureRandom random = new SecureRandom();

    private Keystore(Path directory, ScryptCost cost) {
        this.directory = directory;
        this.cost = cost;
    }

    /** Opens a directory. Creates it, accessible to its owner only, if it does not exist. */
    public static Keystore open(Path directory) {
        return open(directory, ScryptCost.DEFAULT);
    }

    /** Opens a directory that is created only with its first key, and so may lie on a read-only mount. */
    public static Keystore openLazily(Path directory) {
        return openLazily(directory, ScryptCost.DEFAULT);
    }

    /** Like {@link #openLazily(Path)}, with this scrypt cost for new keys. An existing file states its own. */
    public static Keystore openLazily(Path directory, ScryptCost cost) {
        return new Keystore(directory, cost);
    }

    /** Opens a directory and uses this scrypt cost for the keys that are stored from now on. */
    public static Keystore open(Path directory, ScryptCost cost) {
        try {
            PrivateFile.createDirectories(directory);
        } catch (IOException e) {
            throw failed("create the keystore", directory, e);
        } catch (UnsupportedOperationException e) {
            throw new KeystoreException(
                    "the keystore " + directory + " needs a file system with file modes: choose another directory", e);
        }
        return new Keystore(directory, cost);
    }

    /** The keystore in a subdirectory, with the same cost. The directory is created with its first key. */
    public Keystore subdirectory(String name) {
        return openLazily(directory.resolve(name), cost);
    }

    /**
     * Loads the key with this name, if it exists. The file must be encrypted if a passphrase is given, and unencrypted
     * if not. Callers may load unencrypted keys only on development chains.
     */
    public Optional<KeyEntry> load(String name, Optional<Passphrase> passphrase) {
        Path path = path(name);
        return read(path).map(file -> entry(path, file, passphrase));
    }

    /** Like {@link #load(String, Optional)}, for the content of a key file. The path only appears in errors. */
    public static KeyEntry load(Path path, byte[] content, Optional<Passphrase> passphrase) {
        return entry(path, parse(content).orElseThrow(() -> corrupted(path)), passphrase);
    }

    /** The purpose that the content of a file states, if it is that of a key file. */
    public static Optional<KeyPurpose> purposeOf(byte[] content) {
        return parse(content).map(KeyFile::purpose);
    }

    private static Optional<KeyFile> parse(byte[] content) {
        try {
            return KeyFileFormat.read(TextFile.content(content, "the key file"));
        } catch (FileSystemException e) {
            return Optional.empty();
        }
    }

    /** Reads the public part of the key with this name, if it exists. Needs no passphrase. */
    public Optional<KeyDescription> describe(String name) {
        return read(path(name))
                .map(file -> new KeyDescription(
                        name,
                        file.purpose(),
                        file.schemeId(),
                        file.publicKey(),
                        file.seed() instanceof StoredSeed.Encrypted));
    }

    /**
     * Stores a key durably under a new name. Without a passphrase the file is not encrypted; callers must allow this
     * only on development chains.
     */
    public void store(String name, KeyEntry entry, Optional<Passphrase> passphrase) {
        Path path = path(name);
        if (isPresent(path)) {
            throw exists(path); // fail before the slow encryption
        }
        String schemeId = entry.scheme().id();
        byte[] seed = entry.seed();
        try {
            StoredSeed stored = passphrase
                    .<StoredSeed>map(secret -> SeedCipher.encrypt(
                            seed,
                            KeyFile.associatedData(entry.purpose(), schemeId, entry.publicKey(), costFor(secret)),
                            secret,
                            costFor(secret),
                            salt(secret),
                            random))
                    .orElseGet(() -> new StoredSeed.Plain(HexFormat.of().formatHex(seed)));
            KeyFile file = new KeyFile(entry.purpose(), schemeId, entry.publicKey(), stored);
            PrivateFile.createDirectories(directory);
            PrivateFile.write(path, KeyFileFormat.write(file));
        } catch (FileAlreadyExistsException e) {
            throw exists(path);
        } catch (IOException e) {
            throw failed("write the key file", path, e);
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }

    private ScryptCost costFor(Passphrase passphrase) {
        return passphrase.isGenerated() ? ScryptCost.LEAST : cost;
    }

    /**
     * The salt for a new key: that of the directory's first encrypted key, so that one derivation unlocks both. Under
     * another passphrase the salt is new, or an attacker could test each guess against two passphrases.
     */
    private byte[] salt(Passphrase passphrase) {
        for (String name : list()) {
            Optional<KeyFile> file = readIfIntact(path(name));
            if (file.isPresent()
                    && file.get().seed() instanceof StoredSeed.Encrypted encrypted
                    && encrypted.cost().equals(costFor(passphrase))) {
                Optional<byte[]> seed = decrypt(file.get(), encrypted, passphrase);
                seed.ifPresent(bytes -> Arrays.fill(bytes, (byte) 0));
                return seed.isPresent() ? HexFormat.of().parseHex(encrypted.salt()) : SeedCipher.newSalt(random);
            }
        }
        return SeedCipher.newSalt(random);
    }

    /** A directory may hold other JSON files, and a damaged key must not keep a new one from being stored. */
    private static Optional<KeyFile> readIfIntact(Path path) {
        try {
            return Files.isRegularFile(path) ? read(path) : Optional.empty();
        } catch (KeystoreException e) {
            return Optional.empty();
        }
    }

    /**
     * Gives a key the name of another one, and keeps that other one under a third name, whose key is deleted. If the
     * process ends in the middle, both keys are still there, and the call can be repeated.
     */
    public void replace(String name, String replacement, String backupName) {
        Path old = path(name);
        Path fresh = path(replacement);
        Path temporary = directory.resolve(".tmp-" + backupName);
        try {
            Files.deleteIfExists(temporary);
            PrivateFile.write(temporary, bytes(old));
            Files.move(
                    temporary, path(backupName), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            Files.move(fresh, old, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            PrivateFile.syncDirectory(directory);
        } catch (IOException e) {
            throw failed("replace the key file", old, e);
        }
    }

    /** Loads the key with this name, or stores a fresh Ed25519 key under it. */
    public KeyEntry loadOrGenerate(String name, KeyPurpose purpose, Optional<Passphrase> passphrase) {
        return loadOrGenerate(name, purpose, SignatureSchemes.ed25519(), passphrase);
    }

    /** Loads the key with this name, or stores a fresh one of this scheme under it. */
    public KeyEntry loadOrGenerate(
            String name, KeyPurpose purpose, SignatureScheme scheme, Optional<Passphrase> passphrase) {
        return load(name, passphrase).orElseGet(() -> {
            KeyEntry fresh = KeyEntry.generate(purpose, scheme, random);
            store(name, fresh, passphrase);
            return fresh;
        });
    }

    public List<String> list() {
        if (!isPresent(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(EXTENSION))
                    .map(name -> name.substring(0, name.length() - EXTENSION.length()))
                    .filter(name -> NAME.matcher(name).matches())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw failed("list the keystore", directory, e);
        }
    }

    /** The file of the key with this name, whether or not it exists. */
    public Path path(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new KeystoreException("a key's name has 1 to 64 of the characters A-Z a-z 0-9 . _ -");
        }
        return directory.resolve(name + EXTENSION);
    }

    private static boolean isPresent(Path path) {
        try {
            return FilePresence.exists(path);
        } catch (IOException e) {
            throw failed("read", path, e);
        }
    }

    private static Optional<KeyFile> read(Path path) {
        if (!isPresent(path)) {
            return Optional.empty();
        }
        try {
            return Optional.of(KeyFileFormat.read(bytes(path)).orElseThrow(() -> corrupted(path)));
        } catch (IOException e) {
            throw failed("read the key file", path, e);
        }
    }

    private static byte[] bytes(Path path) throws IOException {
        return PrivateFile.read(path, KeyFileFormat.MAX_BYTES);
    }

    private static KeyEntry entry(Path path, KeyFile file, Optional<Passphrase> passphrase) {
        SignatureScheme scheme = SignatureSchemes.byId(file.schemeId())
                .orElseThrow(() -> new KeystoreException("the key file " + path + " is for the signature scheme "
                        + file.schemeId() + ", which this version does not know: use one that does"));
        byte[] seed = seed(path, file, passphrase);
        try {
            if (seed.length != scheme.seedLength()) {
                throw corrupted(path);
            }
            KeyEntry entry = KeyEntry.of(file.purpose(), scheme, seed);
            if (!entry.publicKey().equals(file.publicKey())) {
                throw corrupted(path);
            }
            return entry;
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }

    private static byte[] seed(Path path, KeyFile file, Optional<Passphrase> passphrase) {
        if (file.seed() instanceof StoredSeed.Encrypted encrypted) {
            Passphrase secret = passphrase.orElseThrow(
                    () -> new KeystoreException("the key file " + path + " is encrypted: give its passphrase"));
            return decrypt(file, encrypted, secret)
                    .orElseThrow(() -> new KeystoreException(
                            "wrong passphrase for the key file " + path + ", or the file is corrupted"
                                    + (secret.hasOuterSpace()
                                            ? ": the passphrase begins or ends with a space, which counts"
                                            : "")));
        }
        if (passphrase.isPresent()) {
            throw new KeystoreException("the key file " + path
                    + " is not encrypted, though a passphrase was given: store the key again with the passphrase");
        }
        return HexFormat.of().parseHex(((StoredSeed.Plain) file.seed()).seed());
    }

    private static Optional<byte[]> decrypt(KeyFile file, StoredSeed.Encrypted seed, Passphrase passphrase) {
        byte[] associatedData = KeyFile.associatedData(file.purpose(), file.schemeId(), file.publicKey(), seed.cost());
        return SeedCipher.decrypt(seed, associatedData, passphrase);
    }

    private static KeystoreException exists(Path path) {
        return new KeystoreException("the key file " + path + " exists already: choose another name or move it away");
    }

    private static KeystoreException corrupted(Path path) {
        return new KeystoreException("the key file " + path
                + " is corrupted, or of a newer version: set it aside, and restore it from a backup");
    }

    private static KeystoreException failed(String action, Path path, IOException cause) {
        String reason = cause instanceof AccessDeniedException
                ? "permission denied"
                : cause instanceof FileSystemException system && system.getReason() != null
                        ? system.getReason()
                        : cause.getClass().getSimpleName();
        String advice = reason.startsWith("Read-only")
                ? "; mount it writable, or make the key elsewhere with quorate key generate"
                : "";
        return new KeystoreException("cannot " + action + " " + path + ": " + reason + advice, cause);
    }
}
