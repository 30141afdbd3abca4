package io.quorate.cli.keys;

import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.config.Settings;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Tokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
        // Paths are not normalized, so exactly those that the settings give as relative ones begin with this directory.
        Path directory = config.toAbsolutePath().resolveSibling(".");
        Path settingsFile = directory.resolve(String.valueOf(config.getFileName()));
        Settings settings = Settings.of(Optional.of(settingsFile), terminal.environment(), Map.of());
        NodeConfig node = NodeConfig.of(settings, terminal.environment());
        Path basePath = node.storage().basePath();
        List<Path> files = new ArrayList<>(List.of(settingsFile));
        files.addAll(settings.files());
        files.addAll(jsonFiles(NodeKeys.directory(basePath)));
        files.addAll(jsonFiles(Tokens.directory(basePath)));
        BackupArchive archive = new BackupArchive(
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                name(settingsFile, directory),
                name(basePath, directory),
                read(files, directory));
        try (Passphrase passphrase = passphrase(node)) {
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

    private static List<Path> jsonFiles(Path directory) {
        if (Files.notExists(directory)) {
            return List.of();
        }
        return FileErrors.explain("cannot list " + directory, () -> {
            try (Stream<Path> all = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
                return all.filter(file -> file.toString().endsWith(".json") && Files.isRegularFile(file))
                        .toList();
            } catch (UncheckedIOException e) {
                throw new IOException(e.getCause());
            }
        });
    }

    private static SortedMap<String, byte[]> read(List<Path> files, Path directory) {
        SortedMap<String, byte[]> contents = new TreeMap<>();
        long total = 0;
        for (Path file : files) {
            byte[] content = FileErrors.explain(
                    "cannot read " + file.normalize(), () -> SmallFile.read(file, BackupArchive.MAX_BYTES));
            total += content.length;
            if (total > BackupArchive.MAX_BYTES) {
                throw OperatorException.failure(
                        "the node's files exceed " + (BackupArchive.MAX_BYTES >> 20)
                                + " MiB: back up a copy of the settings without the largest module jars, and save those beside it");
            }
            contents.put(name(file, directory), content);
        }
        return contents;
    }

    private static String name(Path file, Path directory) {
        return file.startsWith(directory)
                ? directory.normalize().relativize(file.normalize()).toString()
                : file.toAbsolutePath().toString();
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
