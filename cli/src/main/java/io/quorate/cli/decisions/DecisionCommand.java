package io.quorate.cli.decisions;

import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** {@code quorate decision}: opens and shows decisions, and votes in secret ballots. */
@Command(
        name = "decision",
        header = "Open or show a decision, or vote in a secret ballot.",
        synopsisSubcommandLabel = "COMMAND",
        description = "%nTo vote in an open ballot, use quorate vote. To wait for a result, use quorate gate.%n",
        footer = {
            "",
            "Examples:",
            "  quorate decision open budget --instances ann,ben,cleo --until 1h",
            "  quorate decision show budget"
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
                .addSubcommand("show", new CommandLine(new ShowDecisionCommand(terminal)))
                .addSubcommand("commit", new CommandLine(new CommitCommand(terminal)))
                .addSubcommand("reveal", new CommandLine(new RevealCommand(terminal)));
    }
}
