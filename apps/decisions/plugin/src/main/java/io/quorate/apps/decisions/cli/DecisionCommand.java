package io.quorate.apps.decisions.cli;

import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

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
public final class DecisionCommand {
    private final Terminal terminal;

    public DecisionCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The command with all its subcommands. */
    public CommandSpec specification() {
        return CommandSpec.forAnnotatedObject(this)
                .addSubcommand("open", new CommandLine(new OpenCommand(terminal)))
                .addSubcommand("list", new CommandLine(new ListDecisionsCommand(terminal)))
                .addSubcommand("show", new CommandLine(new ShowDecisionCommand(terminal)))
                .addSubcommand("commit", new CommandLine(new CommitCommand(terminal)))
                .addSubcommand("reveal", new CommandLine(new RevealCommand(terminal)));
    }
}
