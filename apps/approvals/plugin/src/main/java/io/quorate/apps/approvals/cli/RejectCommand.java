package io.quorate.apps.approvals.cli;

import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate reject}. */
@Command(
        name = "reject",
        header = "Reject a request or an amendment with your own key.",
        description =
                SignedVoteCommand.DESCRIPTION + " A rejection replaces your approval, and needs no storage budget.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate reject release-1.4.0 --comment \"my build has another digest\""})
public final class RejectCommand extends SignedVoteCommand {
    @Mixin
    private final SubjectOptions subjects = new SubjectOptions();

    public RejectCommand(Terminal terminal) {
        super(terminal, Choice.REJECT);
    }

    @Override
    List<Subject> subjects() {
        return subjects.read();
    }
}
