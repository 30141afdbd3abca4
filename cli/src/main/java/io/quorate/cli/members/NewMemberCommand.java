package io.quorate.cli.members;

import io.quorate.api.genesis.MemberFileFormat;
import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.proto.MembersProto.FileKey;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.cli.genesis.DevelopmentMembers;
import io.quorate.cli.genesis.NodeKeySet;
import io.quorate.cli.genesis.NodeSettings;
import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.DevelopmentKeyOptions;
import io.quorate.cli.options.KeystorePassphrase;
import io.quorate.cli.options.MemberFileOption;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate member new}: membership.md, Found a network. */
@Command(
        name = "new",
        header = "Write the keys, member file and node settings with which an organisation founds or joins a chain.",
        description = "%nThe command uses the keys and passphrase files that already exist, and generates the missing"
                + " ones. Each key signs the member file, which holds no secret. The node's settings go into node.toml."
                + " Needs no network: run it where the owner key is kept, then move the node's files to its machine."
                + " With development keys, such as --dave, it writes only the member file.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate member new --name org-a --address /dns4/node.org-a.example/tcp/30333 \\",
            "      --rpc-url https://node.org-a.example:9944",
            "  quorate member new --dave"
        })
public final class NewMemberCommand implements Callable<Integer> {
    private static final Columns FILES = new Columns("%-24s %s");
    private static final Columns KEYS = new Columns("%-11s %s");
    private static final String EXTENSION = ".json";

    private final Terminal terminal;
    private final ScryptCost keyCost;

    /** The settings of applications that take the URL of the node. */
    private final List<String> urlSettings;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The member's permanent name. Required, except with development keys.")
    private String name = "";

    @Mixin
    private final DevelopmentKeyOptions development = new DevelopmentKeyOptions();

    @Option(
            names = "--address",
            paramLabel = "ADDR",
            description = "Where other nodes reach its node, such as /dns4/node.example.org/tcp/30333. May be repeated."
                    + " The node listens on the port of the first.")
    private List<String> addresses = List.of();

    @Option(
            names = "--rpc-url",
            paramLabel = "URL",
            description = "Where people and programs reach its node over TLS, such as https://node.example.org:9944."
                    + " Default: the node serves only its own machine.")
    private Optional<String> rpcUrl = Optional.empty();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory for node.toml, and for the files that no option names. Default: the current one.")
    private Path directory = Path.of("");

    @Option(
            names = "--owner-key",
            paramLabel = "FILE.json",
            description = "The owner's key file, outside the base path. Keep it offline. Default: owner/owner.json.")
    private Optional<Path> ownerKey = Optional.empty();

    @Option(
            names = "--owner-passphrase-file",
            paramLabel = "FILE",
            description = "File with the owner key's passphrase on its first line; generated with the key if it is"
                    + " missing. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> ownerPassphraseFile = Optional.empty();

    @Option(names = "--base-path", paramLabel = "DIR", description = "The node's base path. Default: data.")
    private Optional<Path> basePath = Optional.empty();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "File with the passphrase of the node's keys; generated with the keys if it is missing."
                    + " Default: passphrase.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Option(names = "--no-passphrase", description = "Use unencrypted keys. For development chains only.")
    private boolean withoutPassphrase;

    @Option(names = "--no-validator", description = "Leave out the consensus key. Such a member cannot be a founder.")
    private boolean withoutValidator;

    @Mixin
    private final SchemeOption votes = new SchemeOption();

    @Option(names = "--out", paramLabel = "FILE", description = "The member file; must not exist. Default: NAME.json.")
    private Optional<Path> out = Optional.empty();

    public NewMemberCommand(Terminal terminal, ScryptCost keyCost, List<String> urlSettings) {
        this.terminal = terminal;
        this.keyCost = keyCost;
        this.urlSettings = urlSettings;
    }

    @Override
    public Integer call() {
        Optional<DevelopmentKeys> keys = development.get();
        if (keys.isPresent()) {
            writeDevelopmentMember(keys.get());
            return 0;
        }
        if (name.isEmpty()) {
            throw OperatorException.usage("member new: specify --name NAME, or development keys such as --dave");
        }
        // No key is generated for a command line that is wrong.
        OperatorException.check("--name: ", () -> Identifiers.require("the name of a member", name));
        List<Multiaddr> sites = sites();
        Optional<RpcUrl> rpc = rpcUrl.map(RpcUrl::parse);
        SignatureScheme scheme = votes.scheme();
        BasePathOption.checkFormat(basePath());
        List<String> existing = Stream.of(memberFile(), settingsFile())
                .filter(FileErrors::exists)
                .map(file -> file + " already exists")
                .toList();
        if (!existing.isEmpty()) {
            throw OperatorException.usage(
                    String.join(", and ", existing)
                            + ", so a member seems to be set up here: choose another --dir for another member, or move away what exists to write it anew with the same keys");
        }
        KeyEntry owner = owner(scheme);
        MemberFile file = nodeKeys(scheme).memberFile(name, owner, sites);
        try {
            MemberFiles.check(file, new KeySchemes(scheme, SignatureSchemes.ed25519()));
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage("the existing keys do not fit a chain of scheme " + scheme.id() + " ("
                    + e.getMessage() + "): pass their --scheme, or use new keys");
        }
        write(memberFile(), MemberFileFormat.write(file));
        write(settingsFile(), settings(file, rpc).bytes());
        showKeys(file);
        showFiles();
        showNextSteps(rpc);
        return 0;
    }

    private void writeDevelopmentMember(DevelopmentKeys keys) {
        if (!name.isEmpty()
                || withoutValidator
                || Stream.of(rpcUrl, ownerKey, ownerPassphraseFile, basePath, passphraseFile)
                        .anyMatch(Optional::isPresent)) {
            throw OperatorException.usage(
                    "--" + keys.id()
                            + " stands for a name and all its keys, and writes no settings: combine it only with --address, --scheme, --dir and --out");
        }
        name = keys.id();
        MemberFile file = DevelopmentMembers.file(keys, votes.scheme(), sites());
        if (!FileErrors.exists(memberFile())) {
            write(memberFile(), MemberFileFormat.write(file));
        } else if (!Arrays.equals(
                MemberFiles.statement(MemberFileOption.read(memberFile())), MemberFiles.statement(file))) {
            throw OperatorException.usage(
                    memberFile() + " already exists, with other keys or addresses: delete it, or choose another --out");
        }
        terminal.print(memberFile() + " holds the public development keys of " + name + ".");
        terminal.print("The members of a development chain admit " + name + " with quorate proposal new --admit.");
    }

    private Path memberFile() {
        return out.orElse(directory.resolve(name + EXTENSION));
    }

    private Path settingsFile() {
        return directory.resolve(NodeSettings.FILE);
    }

    private Path ownerKey() {
        return ownerKey.orElse(directory.resolve("owner/owner.json"));
    }

    private Path basePath() {
        return basePath.orElse(directory.resolve("data"));
    }

    private Optional<Path> passphraseFile() {
        return withoutPassphrase ? passphraseFile : Optional.of(passphraseFile.orElse(directory.resolve("passphrase")));
    }

    private List<Multiaddr> sites() {
        if (addresses.size() > MemberFiles.MAX_ADDRESSES) {
            throw OperatorException.usage("--address: name at most " + MemberFiles.MAX_ADDRESSES + " addresses");
        }
        List<Multiaddr> sites = addresses.stream()
                .map(text -> OperatorException.check("--address: ", () -> Multiaddr.parse(text)))
                .toList();
        if (sites.stream().anyMatch(site -> site.peer().isPresent())) {
            throw OperatorException.usage("--address: omit /p2p/PEER_ID, which follows from the node key");
        }
        return sites;
    }

    private KeyEntry owner(SignatureScheme scheme) {
        Path file = absolute(ownerKey());
        String fileName = String.valueOf(file.getFileName());
        if (!fileName.endsWith(EXTENSION)) {
            throw OperatorException.usage("--owner-key " + ownerKey() + ": the name must end in " + EXTENSION);
        }
        if (file.startsWith(absolute(basePath()))) {
            throw OperatorException.usage("--owner-key " + ownerKey()
                    + " is inside the base path, where a node's intruder would find it: choose another directory");
        }
        try (KeystorePassphrase passphrase = passphrase(ownerPassphraseFile, !FileErrors.exists(file))) {
            String key = fileName.substring(0, fileName.length() - EXTENSION.length());
            return key(file.resolveSibling(""), key, KeyPurpose.OWNER, scheme.newest(), passphrase);
        }
    }

    private NodeKeySet nodeKeys(SignatureScheme scheme) {
        Path keystore = NodeKeys.directory(basePath());
        try (KeystorePassphrase passphrase = passphrase(passphraseFile(), !FileErrors.exists(keystore))) {
            NodeKeySet keys = NodeKeySet.of(
                    scheme, !withoutValidator, (purpose, of) -> key(keystore, purpose.id(), purpose, of, passphrase));
            // The node would create it too, but after the first backup.
            key(keystore, KeyPurpose.READER.id(), KeyPurpose.READER, SignatureSchemes.ed25519(), passphrase);
            return keys;
        }
    }

    private KeystorePassphrase passphrase(Optional<Path> file, boolean isNew) {
        if (isNew && !withoutPassphrase) {
            file.filter(path -> !FileErrors.exists(path)).ifPresent(PassphraseSource::generate);
        }
        // The node's keys always have a passphrase file, so only the owner key leads to a prompt.
        if (!withoutPassphrase
                && file.isEmpty()
                && terminal.environment()
                        .getOrDefault(PassphraseSource.VARIABLE, "")
                        .isEmpty()) {
            if (!terminal.interactive()) {
                throw OperatorException.usage("the owner key needs a passphrase: run the command in a terminal, pass"
                        + " --owner-passphrase-file, or set " + PassphraseSource.VARIABLE);
            }
            terminal.print(isNew ? "Choose a passphrase for the owner key." : "Opening the owner key.");
        }
        return KeystorePassphrase.obtain(withoutPassphrase, file, terminal, isNew);
    }

    private KeyEntry key(
            Path keystore, String name, KeyPurpose purpose, SignatureScheme scheme, KeystorePassphrase passphrase) {
        KeyEntry key = Keystore.open(keystore, keyCost).loadOrGenerate(name, purpose, scheme, passphrase.passphrase());
        if (key.purpose() != purpose) {
            throw OperatorException.usage(keystore.resolve(name + EXTENSION) + " holds a key for the purpose "
                    + key.purpose().id() + ", not " + purpose.id() + ": each role needs a key of its own");
        }
        return key;
    }

    private NodeSettings settings(MemberFile file, Optional<RpcUrl> rpc) {
        NodeSettings settings = new NodeSettings(file);
        settings.set("base-path", asSetting(basePath()));
        passphraseFile().ifPresent(path -> settings.set("passphrase-file", asSetting(path)));
        rpc.ifPresent(url -> url.addTo(settings, urlSettings));
        return settings;
    }

    /** A path inside the directory is relative, so that the directory can move to the node's machine. */
    private String asSetting(Path path) {
        Path home = absolute(directory);
        Path file = absolute(path);
        return file.startsWith(home) && !file.equals(home)
                ? home.relativize(file).toString()
                : file.toString();
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    static void write(Path file, byte[] content) {
        FileErrors.explain("cannot write " + file, () -> {
            Files.createDirectories(absolute(file).resolveSibling(""));
            return Draft.create(file, content);
        });
    }

    private void showKeys(MemberFile file) {
        terminal.print("member      " + name);
        for (FileKey key : file.getKeysList()) {
            KEYS.print(
                    terminal,
                    Members.label(key.getRole()),
                    Members.key(key.getKey()).address());
        }
        file.getAddressesList().forEach(address -> terminal.print("address     " + address));
    }

    private void showFiles() {
        terminal.print("");
        showFile(memberFile(), "the member file, which holds no secret");
        showFile(settingsFile(), "the node's settings");
        showFile(basePath(), "the node's secret keys, and later its data");
        passphraseFile().ifPresent(file -> showFile(file, "the passphrase of the node's keys"));
        showFile(ownerKey(), "the owner key, which no node needs: back it up, and keep it offline");
        ownerPassphraseFile.ifPresent(file -> showFile(file, "the passphrase of the owner key: keep it offline too"));
    }

    private void showFile(Path file, String meaning) {
        FILES.print(terminal, file, meaning);
    }

    private void showNextSteps(Optional<RpcUrl> rpc) {
        terminal.print("");
        terminal.print("Next:");
        rpc.ifPresent(url -> terminal.print(url.certificateStep(directory)));
        if (!withoutValidator) {
            terminal.print("- To found a network, send " + memberFile()
                    + " to the founder who runs quorate genesis new. You get " + NodeSettings.GENESIS + " back.");
        }
        terminal.print("- To join a running network, send " + memberFile()
                + " to a member, who runs quorate proposal new --admit. Ask for " + NodeSettings.GENESIS + ".");
    }
}
