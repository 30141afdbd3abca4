package io.quorate.node.signer;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.keystore.KeyDescription;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SignerReply;
import io.quorate.storage.BasePath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The base path of a signer: see signer.md, Files. Each consensus key has a directory with a journal of its own, so a
 * new key begins with no floor. Failures are one line for the operator. Not thread-safe.
 */
public final class SignerHome {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");
    private static final String TOKEN_FILE = "token.json";
    private static final String WRONG_PIN_FILE = "wrong-pin";
    private static final int MAX_FILE_BYTES = 8_192;

    private final Path root;
    private final Optional<Passphrase> passphrase;
    private final Optional<Path> pinFile;

    @SuppressWarnings("HashKeys") // the operator configures the tokens
    private final Map<List<String>, Pkcs11Token> tokens = new HashMap<>();

    /** A token may hold several keys. Its PIN is tried only for the first, because each wrong attempt counts. */
    @SuppressWarnings("HashKeys") // the operator configures the tokens
    private final Map<List<String>, OperatorException> failedLogins = new HashMap<>();

    /** Where a key in a token is. It holds no secret. */
    public record TokenKey(
            @Doc("the path of the PKCS #11 library") String library,
            @Doc("the token's label") String token,
            @Doc("the public key") PublicKey key) {}

    /** A base path whose secrets can be opened. */
    public SignerHome(Path root, Optional<Passphrase> passphrase, Optional<Path> pinFile) {
        this.root = root;
        this.passphrase = passphrase;
        this.pinFile = pinFile;
    }

    /** A base path of which only public keys and journals are needed. */
    public SignerHome(Path root) {
        this(root, Optional.empty(), Optional.empty());
    }

    /** Generates a key in the keystore, and begins its journal. */
    public void generate(String name, ChainId chain, SignatureScheme scheme) {
        Path directory = prepare(name);
        SignerJournal.create(directory, chain, Round.GENESIS);
        keystore(directory)
                .store(
                        KeyPurpose.CONSENSUS.id(),
                        KeyEntry.generate(KeyPurpose.CONSENSUS, scheme, new SecureRandom()),
                        passphrase);
    }

    /** Generates an Ed25519 key inside a token, and begins its journal. */
    public void generateInToken(String name, ChainId chain, Path library, String label) {
        Path directory = prepare(name);
        String path = library.toAbsolutePath().toString();
        TokenKey key = new TokenKey(path, label, token(path, label).generate(labelOf(name)));
        SignerJournal.create(directory, chain, Round.GENESIS);
        Path file = directory.resolve(TOKEN_FILE);
        FileErrors.explain(
                "cannot write " + file,
                () -> PrivateFile.write(file, (Json.of(key) + "\n").getBytes(StandardCharsets.UTF_8)));
    }

    private Path prepare(String name) {
        if (!NAME.matcher(name).matches()) {
            throw OperatorException.usage(
                    "--key-name: a name has 1 to 32 of the characters a-z 0-9 -, and does not begin with -");
        }
        if (BasePath.isIn(root)) {
            throw OperatorException.usage(root + " is the base path of a node: give the signer one of its own");
        }
        if (names().contains(name)) {
            throw OperatorException.usage("the signer has a key " + name + " already: choose another --key-name");
        }
        if (names().size() >= SignerReply.MAX_KEYS) {
            throw OperatorException.usage("a signer holds at most " + SignerReply.MAX_KEYS
                    + " keys: move one that was replaced out of " + keys());
        }
        var _ = keystore(root).loadOrGenerate(KeyPurpose.NODE.id(), KeyPurpose.NODE, passphrase);
        return keys().resolve(name);
    }

    /** The names of the consensus keys, sorted. */
    public List<String> names() {
        if (!FileErrors.exists(keys())) {
            return List.of();
        }
        return FileErrors.explain("cannot list " + keys(), () -> {
            try (Stream<Path> entries = Files.list(keys())) {
                return entries.map(entry -> String.valueOf(entry.getFileName()))
                        .filter(NAME.asMatchPredicate())
                        .sorted()
                        .toList();
            }
        });
    }

    /** What nodes pin. */
    public PeerId peerId() {
        return PeerIds.of(keystore(root)
                .describe(KeyPurpose.NODE.id())
                .orElseThrow(this::empty)
                .publicKey());
    }

    NodeKey identity() {
        return NodeKey.of(keystore(root)
                .load(KeyPurpose.NODE.id(), passphrase)
                .orElseThrow(this::empty)
                .seed());
    }

    OperatorException empty() {
        return OperatorException.failure(
                "there is no signer's key in " + root + ": check --base-path, or run quorate signer new-key");
    }

    /** Where a key is; empty if it is in the keystore. */
    public Optional<TokenKey> tokenKey(String name) {
        Path file = directory(name).resolve(TOKEN_FILE);
        if (!FileErrors.exists(file)) {
            return Optional.empty();
        }
        byte[] content = FileErrors.explain("cannot read " + file, () -> TextFile.read(file, MAX_FILE_BYTES));
        return Optional.of(OperatorException.check(
                "restore " + file + " from a backup: ", () -> Json.parse(Json.read(content), TokenKey.class)));
    }

    public PublicKey publicKey(String name) {
        return tokenKey(name)
                .map(TokenKey::key)
                .or(() -> keystore(directory(name))
                        .describe(KeyPurpose.CONSENSUS.id())
                        .map(KeyDescription::publicKey))
                .orElseThrow(() -> incomplete(name));
    }

    /** Signs anything with a key. Votes must go through its {@link #journal}. */
    public Signer signer(String name) {
        return tokenKey(name)
                .map(key -> token(key.library(), key.token()).signer(labelOf(name), key.key()))
                .or(() -> keystore(directory(name))
                        .load(KeyPurpose.CONSENSUS.id(), passphrase)
                        .map(KeyEntry::signer))
                .orElseThrow(() -> incomplete(name));
    }

    private OperatorException incomplete(String name) {
        return OperatorException.failure(
                directory(name) + " holds no key: restore its key file from a backup, or move the directory away");
    }

    /** Opens the journal of a key, which no other process may have open. */
    public SignerJournal journal(String name, ChainId chain) {
        return SignerJournal.open(directory(name), chain);
    }

    /** Replaces a lost journal. The operator vouches that the key never signed above {@code floor}. */
    public void recover(String name, ChainId chain, Round floor) {
        SignerJournal.create(directory(name), chain, floor);
    }

    private Pkcs11Token token(String library, String label) {
        List<String> token = List.of(library, label);
        if (failedLogins.containsKey(token)) {
            throw failedLogins.get(token);
        }
        try {
            return tokens.computeIfAbsent(token, missing -> login(Path.of(library), label));
        } catch (OperatorException e) {
            failedLogins.put(token, e);
            throw e;
        }
    }

    /**
     * A token locks after a few wrong PINs. The marker keeps a supervisor that restarts the signer from using them up.
     */
    private Pkcs11Token login(Path library, String label) {
        Path file = pinFile.orElseThrow(
                () -> OperatorException.usage("token " + label + " needs its PIN: give --pin-file"));
        Path marker = root.resolve(WRONG_PIN_FILE);
        String advice = ": correct " + file + ", then delete " + marker;
        if (FileErrors.exists(marker)) {
            throw OperatorException.usage("the PIN was wrong before, and is not tried again" + advice);
        }
        String pin = FileErrors.firstLine("cannot read PIN file " + file, () -> PrivateFile.read(file, MAX_FILE_BYTES));
        if (pin.isEmpty()) {
            throw OperatorException.failure(file + " holds no PIN: write the token's user PIN on its first line");
        }
        Pkcs11Token token = Pkcs11Token.open(library, label);
        if (!token.login(pin.toCharArray())) {
            try {
                PrivateFile.write(marker, new byte[0]);
            } catch (IOException e) {
                throw OperatorException.usage("wrong PIN for token " + label + ": correct " + file
                        + " before the next try, and make " + root + " writable");
            }
            throw OperatorException.usage("wrong PIN for token " + label + advice);
        }
        return token;
    }

    private Path directory(String name) {
        if (!names().contains(name)) {
            throw OperatorException.failure("there is no key " + name + " in " + root + ": see quorate signer show");
        }
        return keys().resolve(name);
    }

    private Path keys() {
        return root.resolve("keys");
    }

    private static String labelOf(String name) {
        return "quorate-" + name;
    }

    private static Keystore keystore(Path directory) {
        return Keystore.openLazily(BasePath.keystore(directory));
    }
}
