package io.quorate.cli.keys;

import io.quorate.api.json.Json;
import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.options.DevelopmentKeyOptions;
import io.quorate.cli.options.KeystorePassphrase;
import io.quorate.cli.options.OperatorKeyOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyDescription;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate key}: manages keys in keystores, and shows the public development keys. */
@Command(
        name = "key",
        addMethodSubcommands = false,
        header = "Generate, show, import, export and back up keys.",
        synopsisSubcommandLabel = "COMMAND",
        description = "%nKeys are in DIR/keystore, one file each. The node's own keys are named node,"
                + " consensus, operator and reader.%n",
        footer = {
            "",
            "Examples:",
            "  quorate key inspect --alice --json",
            "  quorate key generate --purpose consensus --base-path /var/lib/quorate --passphrase-file secret"
        })
public final class KeyCommand implements CommandGroup {
    private static final Columns FIELDS = new Columns("%-20s %s");
    private static final Columns TABLE = new Columns("%-20s %-10s %-8s %s%s");
    private static final int MAX_SEED_FILE_BYTES = 4096;

    // Not a record: picocli calls toString, which takes 30 ms to bootstrap for a record.
    private final Terminal terminal;
    private final ScryptCost keyCost;

    public KeyCommand(Terminal terminal, ScryptCost keyCost) {
        this.terminal = terminal;
        this.keyCost = keyCost;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(
                new BackupCommand(terminal, keyCost),
                new RestoreCommand(terminal),
                new ProtectionCommand(terminal),
                new RotateCommand(terminal));
    }

    /** Options that select a keystore and its passphrase. */
    static final class KeystoreOptions {
        @Option(names = "--base-path", required = true, paramLabel = "DIR", description = "The node's base path.")
        private Path basePath = Path.of("");

        @Option(
                names = "--passphrase-file",
                paramLabel = "FILE",
                description = "File with the passphrase on its first line. Default: QUORATE_PASSPHRASE, or a prompt.")
        private Optional<Path> passphraseFile = Optional.empty();

        @Option(names = "--no-passphrase", description = "Use unencrypted keys. For development chains only.")
        private boolean withoutPassphrase;

        Keystore keystore() {
            return Keystore.open(NodeKeys.directory(basePath));
        }

        KeystorePassphrase passphrase(Terminal terminal, boolean isNew) {
            return KeystorePassphrase.obtain(withoutPassphrase, passphraseFile, terminal, isNew);
        }
    }

    private static final String JSON_HELP = "Print JSON.";
    private static final String PURPOSE_HELP = "node, consensus, operator, instance, owner or reader.";
    private static final String NAME_HELP = "The key file's name. Default: the purpose.";

    @Command(
            name = "generate",
            header = "Generate a key and store it in the keystore.",
            footer = {"", "Example:", "  quorate key generate --purpose consensus --base-path /var/lib/quorate"})
    int generate(
            @Mixin KeystoreOptions keystore,
            @Option(names = "--purpose", required = true, paramLabel = "PURPOSE", description = PURPOSE_HELP)
                    KeyPurpose purpose,
            @Mixin SchemeOption votes,
            @Option(names = "--name", paramLabel = "NAME", description = NAME_HELP) Optional<String> name,
            @Option(names = "--json", description = JSON_HELP) boolean json) {
        KeyEntry entry = KeyEntry.generate(purpose, scheme(purpose, votes), new SecureRandom());
        return store(keystore, name.orElse(purpose.id()), entry, json);
    }

    @Command(
            name = "import",
            header = "Import a key from a file with its secret seed.",
            footer = {"", "Example:", "  quorate key import --purpose node --base-path DIR --in seed.hex"})
    int importKey(
            @Mixin KeystoreOptions keystore,
            @Option(names = "--purpose", required = true, paramLabel = "PURPOSE", description = PURPOSE_HELP)
                    KeyPurpose purpose,
            @Mixin SchemeOption votes,
            @Option(names = "--name", paramLabel = "NAME", description = NAME_HELP) Optional<String> name,
            @Option(
                            names = "--in",
                            required = true,
                            paramLabel = "FILE",
                            description = "File with the seed as hexadecimal digits: 64 for an Ed25519 key.")
                    Path file,
            @Option(names = "--json", description = JSON_HELP) boolean json) {
        SignatureScheme scheme = scheme(purpose, votes);
        byte[] text = FileErrors.explain("cannot read " + file, () -> PrivateFile.read(file, MAX_SEED_FILE_BYTES));
        try {
            byte[] seed = HexFormat.of().parseHex(new String(text, StandardCharsets.US_ASCII).strip());
            KeyEntry entry = KeyEntry.of(purpose, scheme, seed);
            return store(keystore, name.orElse(purpose.id()), entry, json);
        } catch (IllegalArgumentException e) {
            // Without the cause, whose message may contain a part of the secret.
            throw OperatorException.failure(file + " does not contain a valid seed: expected exactly "
                    + 2 * scheme.seedLength() + " hexadecimal digits");
        }
    }

    /** The scheme that a key of this purpose has on a chain of this scheme. */
    private static SignatureScheme scheme(KeyPurpose purpose, SchemeOption votes) {
        SignatureScheme scheme = votes.scheme();
        if ((purpose == KeyPurpose.NODE || purpose == KeyPurpose.READER)
                && !scheme.equals(SignatureSchemes.ed25519())) {
            throw OperatorException.usage(purpose.id() + " keys always use ed25519: omit --scheme");
        }
        return purpose == KeyPurpose.CONSENSUS ? scheme : scheme.newest();
    }

    private int store(KeystoreOptions keystore, String name, KeyEntry entry, boolean json) {
        BasePathOption.checkFormat(keystore.basePath);
        try (KeystorePassphrase keystorePassphrase = keystore.passphrase(terminal, true)) {
            Keystore.open(NodeKeys.directory(keystore.basePath), keyCost)
                    .store(name, entry, keystorePassphrase.passphrase());
        }
        show(name, entry.purpose(), entry.publicKey(), keystore.keystore().path(name), json);
        return 0;
    }

    private void show(String name, KeyPurpose purpose, PublicKey key, Path file, boolean json) {
        if (json) {
            terminal.print(
                    describe(name, purpose, key).put("file", file.toString()).toPrettyString());
        } else {
            terminal.print(purpose.id() + " key " + name + ": " + onChain(purpose, key));
            if (purpose == KeyPurpose.NODE) {
                terminal.print("peer id: " + PeerIds.of(key));
            }
            terminal.print("file: " + file);
        }
    }

    /** The chain knows operator and instance keys by their addresses. */
    private static PublicKey onChain(KeyPurpose purpose, PublicKey key) {
        return purpose == KeyPurpose.CONSENSUS ? key : key.address();
    }

    private static ObjectNode describe(String name, KeyPurpose purpose, PublicKey key) {
        ObjectNode node = Json.object();
        node.put("name", name)
                .put("purpose", purpose.id())
                .put("publicKey", onChain(purpose, key).toHex());
        if (purpose == KeyPurpose.NODE) {
            node.put("peerId", PeerIds.of(key).text());
        }
        return node;
    }

    @Command(
            name = "list",
            header = "List the keys of a keystore.",
            footer = {"", "Example:", "  quorate key list --base-path /var/lib/quorate"})
    int list(
            @Option(names = "--base-path", required = true, paramLabel = "DIR", description = "The node's base path.")
                    Path basePath,
            @Option(names = "--json", description = JSON_HELP) boolean json) {
        Path directory = NodeKeys.directory(basePath);
        Keystore keystore = OperatorKeyOptions.keystore(basePath);
        ArrayNode all = Json.object().arrayNode();
        for (String name : keystore.list()) {
            Optional<KeyDescription> found = keystore.describe(name);
            if (found.isEmpty()) {
                continue;
            }
            KeyDescription key = found.get();
            all.add(describe(name, key.purpose(), key.publicKey())
                    .put("scheme", key.schemeId())
                    .put("encrypted", key.encrypted()));
            if (!json) {
                TABLE.print(
                        terminal,
                        name,
                        key.purpose().id(),
                        key.schemeId(),
                        onChain(key.purpose(), key.publicKey()).brief(),
                        key.encrypted() ? "" : "  (not encrypted)");
            }
        }
        if (json) {
            terminal.print(all.toPrettyString());
        } else if (all.isEmpty()) {
            terminal.print("no keys in " + directory);
        }
        return 0;
    }

    @Command(
            name = "inspect",
            header = "Show the public keys and the peer id of a node.",
            footer = {
                "",
                "Examples:",
                "  quorate key inspect --alice --json",
                "  quorate key inspect --base-path /var/lib/quorate"
            })
    int inspect(
            @Mixin DevelopmentKeyOptions development,
            @Mixin SchemeOption votes,
            @Option(names = "--base-path", paramLabel = "DIR", description = "The node's base path.")
                    Optional<Path> basePath,
            @Option(names = "--json", description = JSON_HELP) boolean json) {
        Optional<DevelopmentKeys> keys = development.get();
        if (keys.isPresent() == basePath.isPresent()) {
            throw OperatorException.usage("key inspect: specify either --base-path or one of --alice, --bob, --charlie,"
                    + " --dave, --eve, --ferdie");
        }
        ObjectNode shown = Json.object();
        if (keys.isPresent()) {
            put(
                    shown,
                    Optional.of(keys.get().node().publicKey()),
                    Optional.of(keys.get().consensus(votes.scheme()).publicKey()),
                    Optional.of(keys.get().operator(votes.scheme()).publicKey()),
                    votes.scheme().id());
        } else {
            Keystore keystore = OperatorKeyOptions.keystore(basePath.orElseThrow());
            put(
                    shown,
                    keystore.describe(KeyPurpose.NODE.id()).map(KeyDescription::publicKey),
                    keystore.describe(KeyPurpose.CONSENSUS.id()).map(KeyDescription::publicKey),
                    keystore.describe(KeyPurpose.OPERATOR.id()).map(KeyDescription::publicKey),
                    keystore.describe(KeyPurpose.CONSENSUS.id())
                            .map(KeyDescription::schemeId)
                            .orElseGet(SignatureSchemes.ed25519()::id));
        }
        if (json) {
            terminal.print(shown.toPrettyString());
        } else {
            shown.properties()
                    .forEach(field -> FIELDS.print(
                            terminal, field.getKey(), field.getValue().asString()));
        }
        return 0;
    }

    private static void put(
            ObjectNode shown,
            Optional<PublicKey> node,
            Optional<PublicKey> consensus,
            Optional<PublicKey> operator,
            String scheme) {
        // The node generates its own key when it first starts.
        node.ifPresent(key -> shown.put("peerId", PeerIds.of(key).text()).put("nodePublicKey", key.toHex()));
        consensus.ifPresent(key -> shown.put("consensusPublicKey", key.toHex()));
        shown.put("scheme", scheme);
        operator.ifPresent(key -> shown.put("operatorPublicKey", key.address().toHex()));
    }

    @Command(
            name = "export",
            header = "Write a key's secret seed to a new file of mode 0600.",
            footer = {"", "Example:", "  quorate key export --base-path DIR --name consensus --out seed.hex"})
    int export(
            @Mixin KeystoreOptions keystore,
            @Option(names = "--name", required = true, paramLabel = "NAME", description = "The key file's name.")
                    String name,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file; must not exist.")
                    Path file) {
        KeyEntry entry;
        try (KeystorePassphrase keystorePassphrase = keystore.passphrase(terminal, false)) {
            entry = keystore.keystore()
                    .load(name, keystorePassphrase.passphrase())
                    .orElseThrow(() -> OperatorException.failure("key " + name + " not found: see quorate key list"));
        }
        String seed = HexFormat.of().formatHex(entry.seed()) + "\n";
        FileErrors.explain(
                "cannot write " + file, () -> PrivateFile.write(file, seed.getBytes(StandardCharsets.US_ASCII)));
        terminal.print("wrote the secret seed of " + entry.purpose().id() + " key " + name + " to " + file
                + ": anyone who can read it can sign with this key");
        return 0;
    }
}
