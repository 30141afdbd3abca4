package io.quorate.cli.members;

import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.options.JsonFiles;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.config.Settings;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.methods.InstanceKeys;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate member adopt}: membership.md, Replace a tombstoned validator. */
@Command(
        name = "adopt",
        header = "Give a node an operator key of a second member of your organisation. Needs no network.",
        description =
                "%nRun it on the node's machine, as the user of the node, which may be running. Once the owner of that member has"
                        + " added the key with quorate member add-key, the node's tokens can write as that member's instances.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate member adopt --member org-a.json --config node.toml --out proof.json"})
final class AdoptCommand implements Callable<Integer> {
    private final Terminal terminal;
    private final ScryptCost keyCost;

    @Mixin
    private final MemberOptions member = new MemberOptions();

    @Option(names = "--config", required = true, paramLabel = "FILE", description = "The node's settings.")
    private Path config = Path.of("");

    @Option(
            names = "--out",
            required = true,
            paramLabel = "FILE",
            description = "The key's proof of possession; must not exist.")
    private Path out = Path.of("");

    AdoptCommand(Terminal terminal, ScryptCost keyCost) {
        this.terminal = terminal;
        this.keyCost = keyCost;
    }

    @Override
    public Integer call() {
        String name = member.file().getName();
        NodeConfig node = NodeConfig.of(
                Settings.of(Optional.of(config), terminal.environment(), Map.of()), terminal.environment());
        if (node.identity().owners().contains(member.owner().address())) {
            throw OperatorException.usage(
                    config + " is a node of " + name + " already: name the other member's file in --member");
        }
        Optional<Passphrase> passphrase =
                PassphraseSource.read(node.identity().passphraseFile(), terminal.environment());
        Path directory = NodeKeys.directory(node.storage().basePath());
        // This also shows that the node will be able to decrypt the new key.
        if (Keystore.openLazily(directory)
                .load(KeyPurpose.OPERATOR.id(), passphrase)
                .isEmpty()) {
            throw OperatorException.failure(directory + " has no operator key: check base-path in " + config);
        }
        KeyEntry key = Keystore.open(directory, keyCost)
                .subdirectory(InstanceKeys.DIRECTORY)
                .loadOrGenerate(
                        InstanceKeys.adoptedKeyName(name),
                        KeyPurpose.OPERATOR,
                        Chains.votes(node.genesis()).newest(),
                        passphrase);
        JsonFiles.write(out, member.prove(key, Role.OPERATOR));
        terminal.show("this node has the operator key " + key.publicKey().address() + " for " + name
                + ". Make a new backup, and take " + out + " to the owner of " + name
                + ", who runs: quorate member add-key " + out + " --owner-key FILE");
        return 0;
    }
}
