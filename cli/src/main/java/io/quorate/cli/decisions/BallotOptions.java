package io.quorate.cli.decisions;

import io.quorate.cli.terminal.Terminal;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that identify an instance's ballot and the directory of its file. */
final class BallotOptions {
    @Option(names = "--instance", required = true, paramLabel = "INSTANCE", description = "Who votes; registered.")
    private String instance = "";

    @Option(names = "--decision", required = true, paramLabel = "TOPIC", description = "What is decided.")
    private String decision = "";

    @Option(
            names = "--ballots",
            paramLabel = "DIR",
            description = "Where ballots are kept, with their nonces. Default: ~/.local/share/quorate/ballots.")
    private Optional<Path> directory = Optional.empty();

    String instance() {
        return instance;
    }

    String decision() {
        return decision;
    }

    Path directory(Terminal terminal) {
        return directory.orElseGet(() -> BallotFile.standardDirectory(terminal.environment()));
    }
}
