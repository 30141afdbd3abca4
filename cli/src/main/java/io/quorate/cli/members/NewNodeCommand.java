package io.quorate.cli.members;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.genesis.NodeKeySet;
import io.quorate.cli.genesis.NodeSettings;
import io.quorate.cli.options.JsonFiles;
import io.quorate.cli.options.KeystorePassphrase;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate member new-node}: membership.md, Add a node. */
@Command(
        name = "new-node",
        header = "Write the keys and settings of a further node of your member. Needs no network.",
        description =
                "%nRun it on the new node's machine. The node does not vote. It can connect once the member's owner has"
                        + " added its two keys with quorate member add-key.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate member new-node --member org-a.json --chain genesis.json --dir second"})
final class NewNodeCommand implements Callable<Integer> {
    private static final String PASSPHRASE = "passphrase";
    private static final String BASE_PATH = "data";
    private static final int MAX_PORT = 65_535;

    private final Terminal terminal;
    private final ScryptCost keyCost;
    private final List<String> urlSettings;

    @Mixin
    private final MemberOptions member = new MemberOptions();

    @Option(
            names = "--chain",
            required = true,
            paramLabel = "FILE",
            description = "The chain's genesis file, which is copied.")
    private Path chain = Path.of("");

    @Option(names = "--dir", paramLabel = "DIR", description = "The directory for all files. Default: the current one.")
    private Path directory = Path.of("");

    @Option(names = "--port", paramLabel = "PORT", description = "The port for other nodes. Default: 30333.")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--rpc-url",
            paramLabel = "URL",
            description = "Where people and programs reach the node over TLS. Default: it serves only its own machine.")
    private Optional<String> rpcUrl = Optional.empty();

    NewNodeCommand(Terminal terminal, ScryptCost keyCost, List<String> urlSettings) {
        this.terminal = terminal;
        this.keyCost = keyCost;
        this.urlSettings = urlSettings;
    }

    @Override
    public Integer call() {
        // No key is generated for a command line that is wrong.
        NodeSettings settings = settings();
        // A pipe can be read only once.
        byte[] content = FileErrors.explain(
                "cannot read genesis file " + chain, () -> TextFile.read(chain, GenesisFormat.MAX_BYTES));
        Genesis genesis = GenesisFile.parse(content, "genesis file " + chain);
        SignatureScheme votes = Chains.votes(genesis);
        Path settingsFile = directory.resolve(NodeSettings.FILE);
        Path nodeProof = directory.resolve("node-proof.json");
        Path operatorProof = directory.resolve("operator-proof.json");
        for (Path file : List.of(settingsFile, directory.resolve(BASE_PATH), nodeProof, operatorProof)) {
            if (FileErrors.exists(file)) {
                throw OperatorException.usage(
                        file + " already exists, so a node seems to be set up here: choose another --dir");
            }
        }
        copyGenesis(content, genesis);
        NodeKeySet keys = generateKeys(votes);
        JsonFiles.write(nodeProof, member.prove(keys.node(), Role.NODE));
        JsonFiles.write(operatorProof, member.prove(keys.operator(), Role.OPERATOR));
        NewMemberCommand.write(settingsFile, settings.bytes());

        terminal.print("wrote " + settingsFile + ", and the keys of a node with the peer id "
                + PeerIds.of(keys.node().publicKey()));
        terminal.print("");
        terminal.print("Next:");
        terminal.print("- Take the two proofs, which hold no secret, to the owner, who runs: quorate member add-key "
                + nodeProof + " " + operatorProof + " --owner-key FILE");
        rpcUrl.map(RpcUrl::parse).ifPresent(url -> terminal.print(url.certificateStep(directory)));
        terminal.print("- Start the node: quorate --config " + settingsFile);
        return 0;
    }

    private NodeSettings settings() {
        if (port.filter(number -> number < 1 || number > MAX_PORT).isPresent()) {
            throw OperatorException.usage("--port: expected 1 to " + MAX_PORT);
        }
        NodeSettings settings = new NodeSettings(member.file().getName(), false, member.owner());
        settings.set("bootnodes", member.file().getAddressesList());
        port.ifPresent(number -> settings.set("port", number));
        settings.set("base-path", BASE_PATH);
        settings.set("passphrase-file", PASSPHRASE);
        rpcUrl.map(RpcUrl::parse).ifPresent(url -> url.addTo(settings, urlSettings));
        return settings;
    }

    private void copyGenesis(byte[] content, Genesis genesis) {
        Path copy = directory.resolve(NodeSettings.GENESIS);
        if (!FileErrors.exists(copy)) {
            NewMemberCommand.write(copy, content);
        } else if (!GenesisFile.read(copy).chain().equals(genesis.chain())) {
            throw OperatorException.usage(copy + " is the genesis of another chain: choose another --dir");
        }
    }

    private NodeKeySet generateKeys(SignatureScheme votes) {
        Path file = directory.resolve(PASSPHRASE);
        if (!FileErrors.exists(file)) {
            PassphraseSource.generate(file);
        }
        Path base = directory.resolve(BASE_PATH);
        try (KeystorePassphrase passphrase = KeystorePassphrase.obtain(false, Optional.of(file), terminal, true);
                Draft draft = FileErrors.explain("cannot write " + base, () -> Draft.ofNew(base))) {
            Keystore keystore = Keystore.open(NodeKeys.directory(draft.path()), keyCost);
            NodeKeySet keys = NodeKeySet.of(
                    votes,
                    false,
                    (purpose, scheme) ->
                            keystore.loadOrGenerate(purpose.id(), purpose, scheme, passphrase.passphrase()));
            FileErrors.explain("cannot write " + base, draft::publish);
            return keys;
        }
    }
}
