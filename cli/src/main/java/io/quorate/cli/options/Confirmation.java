package io.quorate.cli.options;

import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The question that a command asks before it signs for a person, and the option with which a script skips it. */
public final class Confirmation {
    private static final int MAX_ANSWER_BYTES = 80;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    /** Whether {@link #require} will ask a person. */
    public boolean asks() {
        return !yes;
    }

    /**
     * Asks a question on standard error, unless {@code --yes} was given.
     *
     * @throws OperatorException unless the answer is yes
     */
    public void require(String question, Terminal terminal) {
        if (yes) {
            return;
        }
        terminal.err().print(question + " [y/N] ");
        terminal.err().flush();
        Optional<String> answer = readLine(terminal.in());
        if (answer.isEmpty()) {
            terminal.err().println();
            throw OperatorException.failure(
                    "there was no answer, so nothing was signed or sent: in a script, pass --yes");
        }
        if (!List.of("y", "yes").contains(answer.get().strip().toLowerCase(Locale.ROOT))) {
            throw OperatorException.failure("not confirmed, so nothing was signed or sent");
        }
    }

    private static Optional<String> readLine(InputStream in) {
        StringBuilder line = new StringBuilder();
        try {
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0 || line.length() == MAX_ANSWER_BYTES) {
                    return Optional.empty();
                }
                line.append((char) next);
            }
        } catch (IOException e) {
            throw OperatorException.failure("cannot read the answer: in a script, pass --yes", e);
        }
        return Optional.of(line.toString());
    }
}
