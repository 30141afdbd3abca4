package io.quorate.cli.keys;

import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Tokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate key restore}. */
@Command(
        name = "restore",
        header = "Put the files of quorate key backup in place, on a new disk or machine.",
        description =
                "%nFiles go where the restored settings expect them. The command replaces no file, so it is safe to"
                        + " repeat. Run it as the user of the node, and read docs/operate/lost-disk.md before you start that.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate key restore --in node.backup --passphrase-file passphrase --dir ."})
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

    RestoreCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        BackupArchive archive;
        try (Passphrase passphrase = PassphraseSource.read(passphraseFile, terminal.environment())
                .orElseThrow(() -> OperatorException.usage(
                        "the backup is encrypted: give --passphrase-file, or set " + PassphraseSource.VARIABLE))) {
            archive = FileErrors.explain("cannot read " + in, () -> BackupArchive.open(in, passphrase));
        }
        requireNoOtherFiles(archive);
        archive.files().forEach((name, content) -> {
            Path file = place(name);
            if (Files.notExists(file)) {
                FileErrors.explain("cannot write " + file, () -> {
                    PrivateFile.createDirectories(file.toAbsolutePath().resolveSibling(""));
                    return PrivateFile.write(file, content);
                });
            }
            LINE.print(terminal, "restored", file);
        });
        showTokens(Tokens.directory(place(archive.basePath())), archive.time());
        terminal.print(
                "Make sure that the old machine can never start again. Then check that the passphrase is in the file that the"
                        + " setting passphrase-file names, and run: quorate --config " + place(archive.settings()));
        return 0;
    }

    private Path place(String name) {
        return directory.map(given -> given.resolve(name)).orElseGet(() -> in.resolveSibling(name));
    }

    /** A file that differs may be newer than the backup, such as a key that was rotated since. */
    private void requireNoOtherFiles(BackupArchive archive) {
        archive.files().forEach((name, content) -> {
            Path file = place(name);
            if (Files.exists(file)
                    && !Arrays.equals(
                            content,
                            FileErrors.explain(
                                    "cannot read " + file, () -> SmallFile.read(file, BackupArchive.MAX_BYTES)))) {
                throw OperatorException.failure("nothing was restored: " + file
                        + " exists, and differs from the backup; move it away, or restore into an empty --dir");
            }
        });
    }

    private void showTokens(Path tokens, Instant time) {
        List<Token> valid = Tokens.load(tokens).list().stream()
                .filter(token -> !token.isExpiredAt(Instant.now()))
                .toList();
        valid.forEach(
                token -> LINE.print(terminal, "token", token.name() + " (" + String.join(", ", token.scopes()) + ")"));
        if (!valid.isEmpty()) {
            terminal.print("These tokens are valid again. If you have revoked one since " + time
                    + ", delete its file in " + tokens + " before you start the node.");
        }
    }
}
