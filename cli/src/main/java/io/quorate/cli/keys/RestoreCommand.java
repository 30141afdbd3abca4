package io.quorate.cli.keys;

import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.cli.options.Force;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.file.FilePresence;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.storage.BasePath;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate key restore}. */
@Command(
        name = "restore",
        header = "Put the files of quorate key backup in place, on a new disk or machine.",
        description =
                "%nThe command writes only below --dir, unless you pass --absolute-paths. It replaces no file, so it is safe to"
                        + " repeat. Run it as the user of the node, and read docs/operate/recovery.md#a-disk-is-lost before you start that."
                        + " To test a backup, use --check.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate key restore --in node.backup --passphrase-file passphrase --dir .",
            "  quorate key restore --in node.backup --passphrase-file passphrase --check --config node.toml"
        })
final class RestoreCommand implements Callable<Integer> {
    private static final Columns LINE = new Columns("%-9s %s");

    private final Terminal terminal;

    @Option(names = "--in", required = true, paramLabel = "FILE", description = "The backup.")
    private Path in = Path.of("");

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "File with the passphrase of the node's keys on its first line. Default: QUORATE_PASSPHRASE.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory for the settings file, and for what it names by relative paths. Default: that of --in.")
    private Optional<Path> directory = Optional.empty();

    @Option(
            names = "--absolute-paths",
            description = "Also write outside --dir, where the settings expect a file. Use it on a new machine.")
    private boolean absolutePaths;

    @Option(
            names = "--check",
            description = "Write nothing, but test the backup. Exit status 1 means that it is unusable or out of date.")
    private boolean check;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "With --check: the settings of the node with whose files and chain to compare the backup.")
    private Optional<Path> config = Optional.empty();

    @Mixin
    private final Force force = new Force();

    RestoreCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (check ? directory.isPresent() || absolutePaths || force.isGiven() : config.isPresent()) {
            throw OperatorException.usage(
                    check
                            ? "--check writes nothing: omit --dir, --absolute-paths and --force"
                            : "--config requires --check");
        }
        LoadedBackup backup;
        try (Passphrase passphrase = PassphraseSource.read(passphraseFile, terminal.environment())
                .orElseThrow(() -> OperatorException.usage(
                        "the backup is encrypted: give --passphrase-file, or set " + PassphraseSource.VARIABLE))) {
            backup = new LoadedBackup(
                    FileErrors.explain("cannot read " + in, () -> BackupArchive.open(in, passphrase)), passphrase);
            if (config.isPresent()) {
                compare(backup, NodeFiles.of(config.get(), terminal.environment()), passphrase);
                return 0;
            }
        }
        if (check) {
            new BackupCheck(backup, terminal).run();
            return 0;
        }
        BackupArchive archive = backup.archive();
        requireInsideDirectory(archive);
        SortedMap<String, Path> targets = targets(backup);
        List<String> absent = targets.entrySet().stream()
                .filter(target -> isAbsent(target.getValue(), backup.files().get(target.getKey())))
                .map(Map.Entry::getKey)
                .toList();
        force.accept(harms(backup, absent), terminal);
        backup.files().forEach((name, content) -> {
            Path file = targets.get(name);
            if (file == null) {
                LINE.print(terminal, "left out", place(name) + ", an invitation that may have been used since");
                return;
            }
            if (absent.contains(name)) {
                FileErrors.explain("the restore is incomplete: cannot write " + file, () -> {
                    PrivateFile.createDirectories(file.toAbsolutePath().resolveSibling(""));
                    return PrivateFile.write(file, content);
                });
            }
            LINE.print(terminal, absent.contains(name) ? "restored" : "in place", file);
        });
        // Its other files may be all that is left, so they are restored first.
        new BackupCheck(backup, terminal).requireUsable();
        showNextSteps(backup);
        return 0;
    }

    /**
     * Where each file belongs. A token may have been revoked since the backup, so it is disabled unless the node has it. An
     * invitation belongs nowhere: its link works only once, and no operator can tell whether it was used.
     */
    private SortedMap<String, Path> targets(LoadedBackup backup) {
        SortedMap<String, Path> targets = new TreeMap<>();
        for (String name : backup.files().keySet()) {
            Path file = place(name);
            if (!backup.isInvitation(name)) {
                boolean disabled = backup.isToken(name) && !exists(file);
                targets.put(name, disabled ? disabledTokens(backup).resolve(file.getFileName()) : file);
            }
        }
        return targets;
    }

    private Path disabledTokens(LoadedBackup backup) {
        return Tokens.disabledDirectory(place(backup.archive().basePath()));
    }

    private static boolean exists(Path file) {
        return FileErrors.explain("nothing was restored: cannot reach " + file, () -> FilePresence.exists(file));
    }

    /** The node's keys are loaded with its own passphrase, or those of another node would look damaged. */
    private void compare(LoadedBackup backup, NodeFiles live, Passphrase given) throws InterruptedException {
        try (Passphrase own = PassphraseSource.read(live.node().identity().passphraseFile(), terminal.environment())
                .orElse(given)) {
            new BackupCheck(backup, terminal).run(live.node(), new LoadedBackup(live.archive(), own));
        }
    }

    private Path place(String name) {
        return directory.map(given -> given.resolve(name)).orElseGet(() -> in.resolveSibling(name));
    }

    private void requireInsideDirectory(BackupArchive archive) {
        Path home = place("").toAbsolutePath().normalize();
        Optional<Path> outside = archive.files().keySet().stream()
                .map(name -> place(name).toAbsolutePath().normalize())
                .filter(file -> !file.startsWith(home))
                .findFirst();
        if (outside.isPresent() && !absolutePaths) {
            throw OperatorException.failure(
                    "nothing was restored: the settings expect files outside " + home + ", such as " + outside.get()
                            + "; on a new machine, add --absolute-paths; to test the backup, use --check");
        }
    }

    /** A file that differs may be newer than the backup, such as a key that was rotated since. */
    private static boolean isAbsent(Path file, byte @Nullable [] saved) {
        if (!exists(file)) {
            return true;
        }
        byte[] present = FileErrors.explain(
                "nothing was restored: cannot read " + file, () -> SmallFile.read(file, BackupArchive.MAX_BYTES));
        if (!Arrays.equals(saved, present)) {
            throw OperatorException.failure("nothing was restored: " + file + " exists, and differs from the backup."
                    + " If a node uses it, keep it, because it is probably newer; to test the backup, use --check");
        }
        return false;
    }

    /** What a node's base path lacks was most likely removed on purpose, such as a replaced key. */
    private List<String> harms(LoadedBackup backup, List<String> absent) {
        Path base = place(backup.archive().basePath());
        List<String> added =
                absent.stream().filter(name -> place(name).startsWith(base)).toList();
        if (added.isEmpty() || !BasePath.isIn(base)) {
            return List.of();
        }
        // A running node would not see the files.
        BasePath.openReadOnly(base).close();
        List<String> keys = added.stream().filter(name -> !backup.isToken(name)).toList();
        return keys.isEmpty()
                ? List.of()
                : List.of("a node has run in " + base + ", and would get back " + String.join(", ", keys)
                        + ", even if that is a replaced key");
    }

    private void showNextSteps(LoadedBackup backup) {
        BackupArchive archive = backup.archive();
        List<Token> disabled = backup.tokens().stream()
                .filter(token -> Tokens.files(disabledTokens(backup), token.name()).stream()
                        .anyMatch(file -> exists(file)))
                .toList();
        disabled.forEach(token -> LINE.print(
                terminal,
                "disabled",
                token.name() + " (" + String.join(", ", token.scopes()) + ")" + TokenSignIn.described(token)));
        terminal.print("The settings and the files that they name are those of " + archive.time()
                + ". Repeat any later change, such as a replaced TLS key or a removed webhook.");
        terminal.print(
                "Make sure that the old machine can never start again. Then check that the passphrase is in the file that the"
                        + " setting passphrase-file names, and run: quorate --config " + place(archive.settings()));
        if (!disabled.isEmpty()) {
            terminal.print(
                    "The node refuses the disabled tokens, because you may have revoked or narrowed one since the backup."
                            + " Once it runs, repeat that with quorate token revoke NAME, or quorate token create NAME --change."
                            + " Then enable the others: quorate token create --confirm-all");
        }
    }
}
