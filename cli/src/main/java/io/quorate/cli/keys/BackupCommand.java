package io.quorate.cli.keys;

import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate key backup}. */
@Command(
        name = "backup",
        header = "Write all files that a node cannot fetch from its peers into one encrypted file.",
        description =
                "%nThe backup has the keys, the tokens, the settings, and every file that these name. The passphrase of"
                        + " the node's keys encrypts it. The node may be running. Run the command with the node's environment"
                        + " variables, and move any file that only an option of the node names into the settings.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate key backup --config node.toml --out node.backup"})
final class BackupCommand implements Callable<Integer> {
    private static final Columns LINE = new Columns("%-9s %s");

    private final Terminal terminal;
    private final ScryptCost cost;

    @Option(names = "--config", required = true, paramLabel = "FILE", description = "The node's settings.")
    private Path config = Path.of("");

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "The new file.")
    private Path out = Path.of("");

    BackupCommand(Terminal terminal, ScryptCost cost) {
        this.terminal = terminal;
        this.cost = cost;
    }

    @Override
    public Integer call() {
        NodeFiles files = NodeFiles.of(config, terminal.environment());
        NodeConfig node = files.node();
        BackupArchive archive = files.archive();
        try (Passphrase passphrase = passphrase(node)) {
            List<String> problems =
                    new LoadedBackup(archive, passphrase).problems(LoadedBackup.needsConsensusKey(node));
            if (!problems.isEmpty()) {
                throw OperatorException.failure("nothing was written, because it could not restore a working node: "
                        + String.join("; ", problems) + ". Keep your earlier backup, and see docs/operate/recovery.md");
            }
            FileErrors.explain("cannot write " + out, () -> PrivateFile.write(out, archive.seal(passphrase, cost)));
        }
        archive.files().keySet().forEach(name -> LINE.print(terminal, "saved", name));
        leftOut(node).forEach(reason -> LINE.print(terminal, "left out", reason));
        terminal.print("wrote " + out + ": keep it on another machine, and the passphrase in a third place");
        return 0;
    }

    /** A backup under any other passphrase would restore keys that nobody can use. */
    private Passphrase passphrase(NodeConfig node) {
        Passphrase passphrase = PassphraseSource.read(node.identity().passphraseFile(), terminal.environment())
                .orElseThrow(() -> OperatorException.usage(
                        "a backup is encrypted with the passphrase of the node's keys: set passphrase-file in " + config
                                + ", or " + PassphraseSource.VARIABLE));
        Path keys = NodeKeys.directory(node.storage().basePath());
        try {
            if (Keystore.openLazily(keys)
                    .load(KeyPurpose.NODE.id(), Optional.of(passphrase))
                    .isEmpty()) {
                throw OperatorException.failure(keys + " has no node key: check base-path in " + config);
            }
        } catch (KeystoreException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
        return passphrase;
    }

    private static List<String> leftOut(NodeConfig node) {
        List<String> reasons = new ArrayList<>(List.of(
                "the passphrase, so that whoever finds the backup cannot use it",
                "the signing journal, because a copy is out of date with the next vote",
                "the blocks, the state and the snapshots, which the node fetches from its peers",
                "the addresses of peers, bans, and undelivered notifications, which a node can do without",
                "the owner key, which no node has: it needs a backup of its own"));
        if (node.voting().signer().isPresent()) {
            reasons.add("the consensus key, which the signer has: see docs/operate/signer.md");
        }
        return reasons;
    }
}
