package io.quorate.cli.options;

import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.util.List;
import picocli.CommandLine.Option;

/** The option of every command that could halt the chain, endanger a validator, or undo another change. */
public final class Force {
    @Option(names = "--force", description = "Go on although the command has warned of harm.")
    private boolean force;

    public boolean isGiven() {
        return force;
    }

    /**
     * Says what a command would harm. Call it before anything is signed, sent or written.
     *
     * @param harms a sentence for each, without a full stop; empty if the command is safe
     * @throws OperatorException if there is one, and {@code --force} was not given
     */
    public void accept(List<String> harms, Terminal terminal) {
        if (!force && !harms.isEmpty()) {
            throw OperatorException.failure(
                    "nothing was changed: " + String.join("; also, ", harms) + "; to go on nevertheless, add --force");
        }
        warn(harms, terminal);
    }

    /** Says what would be harmed, for a command that only prepares the change. */
    public static void warn(List<String> harms, Terminal terminal) {
        harms.forEach(harm -> terminal.messages().show("warning: " + harm));
    }
}
