package io.quorate.cli.approvals;

import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.statements.Request;
import picocli.CommandLine.Command;

/** {@code quorate reject}. */
@Command(
        name = "reject",
        header = "Reject a request with your own key.",
        description = SignedVoteCommand.DESCRIPTION + "%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate reject acme/release-1.4.0 --comment \"my build has another digest\""})
public final class RejectCommand extends SignedVoteCommand {
    public RejectCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    String value() {
        return Request.REJECT;
    }
}
