package io.quorate.apps.approvals.cli;

import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code quorate approval}. */
@Command(
        name = "approval",
        header = "List, show, cancel or prune the requests and amendments of a policy.",
        synopsisSubcommandLabel = "COMMAND",
        description =
                "%nTo open a request, use quorate request. To vote on one, use quorate approve or quorate reject. To wait for its approval, use quorate gate.%n",
        footer = {"", "Examples:", "  quorate approval list --waiting", "  quorate approval show release-1.4.0"})
public final class ApprovalCommand implements CommandGroup {
    private final Terminal terminal;

    public ApprovalCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(
                new ListApprovalsCommand(terminal),
                new ShowApprovalCommand(terminal),
                new CancelApprovalCommand(terminal),
                new PruneApprovalsCommand(terminal));
    }
}
