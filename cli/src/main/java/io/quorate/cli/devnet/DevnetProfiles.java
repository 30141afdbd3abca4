package io.quorate.cli.devnet;

import io.quorate.cli.profiles.ClientSetting;
import io.quorate.cli.profiles.ProfileCommand;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Profiles;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/**
 * The file of {@code --write-profiles}. It exists only while the devnet takes writes, so a test can wait for it. No file
 * is ever replaced, and only an unchanged one is deleted. Thread-safe.
 */
final class DevnetProfiles {
    private final Terminal terminal;
    private final Path file;
    private Optional<byte[]> written = Optional.empty();
    private boolean withdrawn;

    /** @throws OperatorException if the file exists, or cannot be created */
    DevnetProfiles(Terminal terminal, Path file) {
        this.terminal = terminal;
        this.file = file.toAbsolutePath();
        if (FileErrors.exists(this.file)) {
            throw OperatorException.usage("--write-profiles " + file + ": the file exists; name a new one, or delete"
                    + " it if a devnet that was killed has left it behind");
        }
        FileErrors.explain("cannot write " + file, () -> {
            Files.createDirectories(this.file.resolveSibling(""));
            Draft.ofNew(this.file).close();
            return file;
        });
    }

    /** Writes a profile for each validator. The first becomes the default. */
    synchronized void publish(List<ValidatorProcess> validators, String chain) {
        if (withdrawn) {
            return;
        }
        written = Optional.of(FileErrors.explain("cannot write " + file, () -> {
            try (Draft draft = Draft.ofNew(file)) {
                for (ValidatorProcess validator : validators) {
                    profile(draft.path(), "set", validator.name(), "--rpc=" + validator.rpcUrl(), "--chain=" + chain);
                }
                byte[] content = Files.readAllBytes(draft.path());
                draft.publish();
                return content;
            }
        }));
        terminal.print("Commands and clients find the validators with " + Profiles.FILE_VARIABLE + "=" + file);
    }

    /** Runs {@code quorate profile} on a file, without its output. */
    private void profile(Path profiles, String... arguments) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Terminal quiet = new Terminal(
                terminal.in(), nowhere, nowhere, Map.of(Profiles.FILE_VARIABLE, profiles.toString()), false);
        CommandLine command = new CommandLine(new ProfileCommand(quiet, ClientSetting.OF_PLATFORM).specification());
        try {
            new CommandLine.RunLast().execute(command.parseArgs(arguments));
        } catch (CommandLine.ExecutionException e) {
            throw e.getCause() instanceof OperatorException refused ? refused : e;
        }
    }

    /** Deletes the file, unless somebody has changed it. */
    synchronized void withdraw() {
        withdrawn = true;
        try {
            if (written.isPresent()
                    && Files.isRegularFile(file)
                    && Arrays.equals(written.get(), Files.readAllBytes(file))) {
                Files.delete(file);
            }
        } catch (IOException e) {
            terminal.err().println("quorate: could not delete " + file + ": " + FileErrors.reason(e));
        }
    }
}
