package io.quorate.apps.approvals.cli;

import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import picocli.CommandLine.Command;

/** {@code quorate withdraw}. */
@Command(
        name = "withdraw",
        header = "Take back your vote on a request or an amendment.",
        description =
                SignedVoteCommand.DESCRIPTION
                        + " An approval that loses a needed vote is no longer approved. You can vote again while the attempt takes approvals. A withdrawal needs no storage budget.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate withdraw release-1.4.0 --comment \"the build was not reproducible\""})
public final class WithdrawCommand extends SignedVoteCommand {
    public WithdrawCommand(Terminal terminal) {
        super(terminal, Choice.WITHDRAW);
    }
}
