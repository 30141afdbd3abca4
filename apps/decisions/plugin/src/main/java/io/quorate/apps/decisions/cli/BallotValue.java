package io.quorate.apps.decisions.cli;

import io.quorate.cli.terminal.SystemText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.Console;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * Options for the value of a secret vote. A file, standard input or the prompt hide the value from other users of the
 * machine.
 */
final class BallotValue {
    @Option(
            names = "--value",
            paramLabel = "VALUE",
            description = "The value to vote for. Visible in the process list and the shell history: use"
                    + " --value-file or the prompt to keep it secret.")
    private Optional<String> value = Optional.empty();

    @Option(
            names = "--value-file",
            paramLabel = "FILE",
            description = "Read the value from the first line of a file; - for standard input. Without either"
                    + " option, the command prompts for it.")
    private Optional<String> file = Optional.empty();

    /**
     * Reads the value.
     *
     * @throws OperatorException if the value is given twice or not at all, or its file cannot be read
     */
    String read(Terminal terminal) {
        if (value.isPresent() && file.isPresent()) {
            throw OperatorException.usage("--value and --value-file are mutually exclusive");
        }
        // A space that nobody sees would make another value, and a commitment is final.
        return value.or(() -> file.map(name -> FileErrors.firstLine(
                                "cannot read the value from " + name,
                                () -> terminal.read(name, 2 * QuorumCalls.MAX_VOTE_BYTES))
                        .strip()))
                .orElseGet(() -> ask(terminal));
    }

    private static String ask(Terminal terminal) {
        Optional<Console> console = Optional.ofNullable(System.console());
        if (!terminal.interactive() || console.isEmpty()) {
            throw OperatorException.usage(
                    "no value specified: pass --value-file FILE (- for standard input) or --value VALUE");
        }
        String typed = Optional.ofNullable(console.get().readPassword("Value (hidden): "))
                .map(String::new)
                .orElseThrow(() -> OperatorException.usage("no value was given"));
        SystemText.check("the input", typed);
        return typed.strip();
    }
}
