package io.quorate.cli.members;

import io.quorate.api.genesis.MemberFileFormat;
import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.proto.MembersProto.FileKey;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.cli.genesis.NodeKeySet;
import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.KeystorePassphrase;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate member new}: membership.md, Found a network. */
@Command(
        name = "new",
        header = "Write a member file, with which an organisation founds or joins a chain.",
        description = "%nThe command uses the keys that already exist, and generates the missing ones. Each key"
                + " signs the file, which holds no"
                + " secret. Needs no network: run it where the owner key is kept, then move the base path to"
                + " the"
                + " node's machine.%n",
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate member new --name org-a --owner-key owner/owner.json --base-path data --out org-a.json"
        })
public final class NewMemberCommand implements Callable<Integer> {
    private static final String EXTENSION = ".json";

    private final Terminal terminal;
    private final ScryptCost keyCost;

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "The member's permanent name.")
    private String name = "";

    @Option(
            names = "--address",
            paramLabel = "ADDR",
            description = "Where its node listens, such as /dns4/node.example.org/tcp/30333. May be repeated.")
    private List<String> addresses = List.of();

    @Option(
            names = "--owner-key",
            required = true,
            paramLabel = "FILE.json",
            description = "The owner's key file, outside the base path. Keep it offline.")
    private Path ownerKey = Path.of("");

    @Option(
            names = "--owner-passphrase-file",
            paramLabel = "FILE",
            description =
                    "File with the owner key's passphrase on its first line. Default: QUORATE_PASSPHRASE, or a prompt.")
    private Optional<Path> ownerPassphraseFile = Optional.empty();

    @Mixin
    private final BasePathOption base = new BasePathOption();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "File with the passphrase of the node's keys.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Option(names = "--no-passphrase", description = "Use unencrypted keys. For development chains only.")
    private boolean withoutPassphrase;

    @Option(names = "--no-validator", description = "Leave out the consensus key. Such a member cannot be a founder.")
    private boolean withoutValidator;

    @Mixin
    private final SchemeOption votes = new SchemeOption();

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file; must not exist.")
    private Path out = Path.of("");

    public NewMemberCommand(Terminal terminal, ScryptCost keyCost) {
        this.terminal = terminal;
        this.keyCost = keyCost;
    }

    @Override
    public Integer call() {
        // No key is generated for a command line that is wrong.
        OperatorException.check("--name: ", () -> Identifiers.require("the name of a member", name));
        List<Multiaddr> sites = sites();
        SignatureScheme scheme = votes.scheme();
        BasePathOption.checkFormat(base.path());
        if (Files.exists(out)) {
            throw OperatorException.usage("--out " + out + " already exists: choose a new file");
        }
        KeyEntry owner = owner(scheme);
        MemberFile file = nodeKeys(scheme).memberFile(name, owner, sites);
        try {
            MemberFiles.check(file, new KeySchemes(scheme, SignatureSchemes.ed25519()));
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage("the existing keys do not fit a chain of scheme " + scheme.id() + " ("
                    + e.getMessage() + "): pass their --scheme, or use new keys");
        }
        FileErrors.explain(
                "cannot write " + out,
                () -> Files.write(out, MemberFileFormat.write(file), StandardOpenOption.CREATE_NEW));
        show(file);
        return 0;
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
        Path file = ownerKey.toAbsolutePath().normalize();
        String fileName = String.valueOf(file.getFileName());
        if (!fileName.endsWith(EXTENSION)) {
            throw OperatorException.usage("--owner-key " + ownerKey + ": the name must end in " + EXTENSION);
        }
        if (file.startsWith(base.path().toAbsolutePath().normalize())) {
            throw OperatorException.usage("--owner-key " + ownerKey
                    + " is inside the base path, where a node's intruder would find it: choose another directory");
        }
        try (KeystorePassphrase passphrase = passphrase("the owner key", ownerPassphraseFile, Files.notExists(file))) {
            String key = fileName.substring(0, fileName.length() - EXTENSION.length());
            return key(file.resolveSibling(""), key, KeyPurpose.OWNER, scheme.newest(), passphrase);
        }
    }

    private NodeKeySet nodeKeys(SignatureScheme scheme) {
        Path directory = NodeKeys.directory(base.path());
        try (KeystorePassphrase passphrase =
                passphrase("the node's keys", passphraseFile, Files.notExists(directory))) {
            return NodeKeySet.of(
                    scheme, !withoutValidator, (purpose, of) -> key(directory, purpose.id(), purpose, of, passphrase));
        }
    }

    private KeystorePassphrase passphrase(String of, Optional<Path> file, boolean isNew) {
        if (terminal.interactive() && !withoutPassphrase && file.isEmpty()) {
            terminal.print("Opening " + of + ".");
        }
        return KeystorePassphrase.obtain(withoutPassphrase, file, terminal, isNew);
    }

    private KeyEntry key(
            Path directory, String name, KeyPurpose purpose, SignatureScheme scheme, KeystorePassphrase passphrase) {
        KeyEntry key = Keystore.open(directory, keyCost).loadOrGenerate(name, purpose, scheme, passphrase.passphrase());
        if (key.purpose() != purpose) {
            throw OperatorException.usage(directory.resolve(name + EXTENSION) + " holds a key for the purpose "
                    + key.purpose().id() + ", not " + purpose.id() + ": each role needs a key of its own");
        }
        return key;
    }

    private void show(MemberFile file) {
        terminal.print("member      " + name);
        for (FileKey key : file.getKeysList()) {
            terminal.printf(
                    "%-11s %s",
                    Members.label(key.getRole()), Members.key(key.getKey()).address());
        }
        file.getAddressesList().forEach(address -> terminal.print("address     " + address));
        terminal.print("wrote " + out + ": send it to the other members, keep " + ownerKey
                + " offline, and add to the node's settings: owner = [\"" + MemberFiles.owner(file) + "\"]");
    }
}
