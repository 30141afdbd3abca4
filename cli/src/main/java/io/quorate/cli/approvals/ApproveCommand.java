package io.quorate.cli.approvals;

import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.statements.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate approve}. */
@Command(
        name = "approve",
        header = "Approve a request with your own key.",
        description =
                SignedVoteCommand.DESCRIPTION + " Nothing is signed if a given file differs from the request's.%n",
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate approve acme/release-1.4.0 --file app.tar.gz --comment \"rebuilt from the tag\""
        })
public final class ApproveCommand extends SignedVoteCommand {
    @Option(
            names = "--value",
            paramLabel = "VALUE",
            description = "Vote for this value instead. Only for a request without subjects.")
    private String value = Request.APPROVE;

    public ApproveCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    String value() {
        return value;
    }
}
