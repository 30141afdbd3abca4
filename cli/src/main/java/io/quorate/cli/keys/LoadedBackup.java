package io.quorate.cli.keys;

import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.api.text.Syntax;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.ConsensusKeyring;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.rpc.methods.InstanceKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/** The keys and tokens of a backup, loaded in memory as a node would load them. It keeps no secret key. */
final class LoadedBackup {
    private final BackupArchive archive;
    private final Path keystore;
    private final SortedMap<String, PublicKey> keys = new TreeMap<>();
    private final SortedSet<String> damaged = new TreeSet<>();
    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final SortedSet<String> tokenFiles = new TreeSet<>();
    private final Tokens tokens = Tokens.inMemory();

    LoadedBackup(BackupArchive archive, Passphrase passphrase) {
        this.archive = archive;
        Path base = Path.of(archive.basePath());
        this.keystore = NodeKeys.directory(base);
        // A node ignores the other files of its keystore, such as a key that was set aside.
        Map<String, KeyPurpose> purposes = new TreeMap<>();
        Stream.of(KeyPurpose.NODE, KeyPurpose.OPERATOR, KeyPurpose.READER)
                .forEach(one -> purposes.put(file(one.id()), one));
        ConsensusKeyring.NAMES.forEach(name -> purposes.put(file(name), KeyPurpose.CONSENSUS));
        archive.files().forEach((name, content) -> {
            Path file = Path.of(name);
            if (file.resolveSibling("").equals(Tokens.disabledDirectory(base))) {
                files.putIfAbsent(
                        Tokens.directory(base).resolve(file.getFileName()).toString(), content);
            } else {
                files.put(name, content);
            }
        });
        files.forEach((name, content) -> {
            Path file = Path.of(name);
            try {
                if (purposes.containsKey(name)
                        || file.resolveSibling("").equals(keystore.resolve(InstanceKeys.DIRECTORY))) {
                    KeyEntry key = Keystore.load(file, content, Optional.of(passphrase));
                    if (key.purpose() == purposes.getOrDefault(name, key.purpose())) {
                        keys.put(name, key.publicKey());
                    } else {
                        damaged.add(name);
                    }
                } else if (file.resolveSibling("").equals(Tokens.directory(base))) {
                    tokenFiles.add(name);
                    tokens.add(file, content);
                }
            } catch (KeystoreException | OperatorException e) {
                damaged.add(name);
            }
        });
    }

    BackupArchive archive() {
        return archive;
    }

    /** The files by name. That of a disabled token has the name of an enabled one, since a restore disables both. */
    SortedMap<String, byte[]> files() {
        return Collections.unmodifiableSortedMap(files);
    }

    boolean isToken(String file) {
        return tokenFiles.contains(file);
    }

    /** Whether a file is that of an invitation which was unused at the time of the backup. */
    boolean isInvitation(String file) {
        return isToken(file)
                && tokens.list().stream()
                        .anyMatch(token -> token.invitationExpiresMillis().isPresent()
                                && Path.of(file).endsWith(token.name() + ".json"));
    }

    /** The name of the file of a key in the keystore. */
    String file(String key) {
        return Keystore.openLazily(keystore).path(key).toString();
    }

    /** The public key of a file, if that loads. */
    Optional<PublicKey> key(String file) {
        return Optional.ofNullable(keys.get(file));
    }

    /** Whether any file that loads has this key, or the key of this address. */
    boolean has(PublicKey key) {
        return keys.values().stream().map(PublicKey::address).anyMatch(key.address()::equals);
    }

    boolean isDamaged(String file) {
        return damaged.contains(file);
    }

    /** The tokens that load and have not expired, without invitations. */
    List<Token> tokens() {
        return tokens.list().stream()
                .filter(token -> !token.isExpiredAt(Instant.now())
                        && token.invitationExpiresMillis().isEmpty())
                .toList();
    }

    static boolean needsConsensusKey(NodeConfig node) {
        return node.identity().validator() && node.voting().signer().isEmpty();
    }

    /** Like {@link #needsConsensusKey(NodeConfig)}, without the node: by the backup's own settings. */
    boolean needsConsensusKey(Map<String, String> environment) {
        String name = archive.settings();
        JsonNode settings = FileErrors.explain("cannot read " + name + " in the backup", () -> {
            try {
                return new TomlMapper()
                        .readTree(TextFile.content(archive.files().getOrDefault(name, new byte[0]), name));
            } catch (JacksonException e) {
                throw new IOException(Syntax.problem(e), e);
            }
        });
        return settings.path("validator").asBoolean(false)
                && !settings.has("signer")
                && !environment.containsKey("QUORATE_SIGNER");
    }

    /** What would keep a node with these files from starting, or from signing. */
    List<String> problems(boolean needsConsensusKey) {
        Stream<String> absent = Stream.of(file(KeyPurpose.CONSENSUS.id()))
                .filter(file -> needsConsensusKey && !archive.files().containsKey(file));
        return Stream.concat(
                        damaged.stream().map(file -> file + " does not load"),
                        absent.map(file -> "the validator's " + file + " is missing"))
                .toList();
    }
}
