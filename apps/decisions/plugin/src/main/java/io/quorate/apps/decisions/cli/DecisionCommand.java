package io.quorate.apps.decisions.cli;

import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code quorate decision}: opens, lists and shows decisions, and votes in secret ballots. */
@Command(
        name = "decision",
        header = "Open, list or show decisions, or vote in a secret ballot.",
        synopsisSubcommandLabel = "COMMAND",
        description = "%nTo vote in an open ballot, use quorate vote." + " To wait for a result, use quorate gate.%n",
        footer = {
            "",
            "Examples:",
            "  quorate decision open budget --instances ann,ben,cleo --until 1h",
            "  quorate decision show budget",
            "  quorate decision list --status open"
        })
public final class DecisionCommand implements CommandGroup {
    private final Terminal terminal;

    public DecisionCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(
                new OpenCommand(terminal),
                new ListDecisionsCommand(terminal),
                new ShowDecisionCommand(terminal),
                new CommitCommand(terminal),
                new RevealCommand(terminal));
    }
}
