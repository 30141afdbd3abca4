package io.quorate.apps.approvals.cli;

import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** {@code quorate approval}. */
@Command(
        name = "approval",
        header = "List, show, cancel or prune the requests and amendments of a policy.",
        synopsisSubcommandLabel = "COMMAND",
        description =
                "%nTo open a request, use quorate request. To vote on one, use quorate approve or quorate reject. To wait for its approval, use quorate gate.%n",
        footer = {"", "Examples:", "  quorate approval list --waiting", "  quorate approval show release-1.4.0"})
public final class ApprovalCommand {
    private final Terminal terminal;

    public ApprovalCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The command with all its subcommands. */
    public CommandSpec specification() {
        return CommandSpec.forAnnotatedObject(this)
                .addSubcommand("list", new CommandLine(new ListApprovalsCommand(terminal)))
                .addSubcommand("show", new CommandLine(new ShowApprovalCommand(terminal)))
                .addSubcommand("cancel", new CommandLine(new CancelApprovalCommand(terminal)))
                .addSubcommand("prune", new CommandLine(new PruneApprovalsCommand(terminal)));
    }
}
