package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.Subjects;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.statements.PlainText;
import io.quorate.node.errors.OperatorException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate approve}. */
@Command(
        name = "approve",
        header = "Approve a request or an amendment with your own key.",
        description =
                SignedVoteCommand.DESCRIPTION
                        + " Nothing is signed if a given file differs from the request's. With --yes nobody reads what is signed, so you must give every subject of a request, its --description if it has none, or the --next-pin of an amendment.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate approve release-1.4.0 --file app.tar.gz --comment \"rebuilt from the tag\"",
            "  quorate approve --amendment add-dan"
        })
public final class ApproveCommand extends SignedVoteCommand {
    @Mixin
    private final SubjectOptions subjects = new SubjectOptions();

    @Option(
            names = "--next-pin",
            paramLabel = "PIN",
            description = "Approve an amendment only if the version that it installs has this pin.")
    private Optional<String> nextPin = Optional.empty();

    @Option(
            names = "--description",
            paramLabel = "TEXT",
            description =
                    "Approve only if this is the description. It is all that a request without subjects asks for.")
    private Optional<String> description = Optional.empty();

    public ApproveCommand(Terminal terminal) {
        super(terminal, Choice.APPROVE);
    }

    @Override
    List<Subject> subjects() {
        return subjects.read();
    }

    @Override
    void check(Attempt attempt, ProvenPolicy policy, List<Subject> given, boolean asks) {
        if (attempt.state().hasCancellation()
                || Verdicts.endOfApprovals(attempt, policy.now()).isPresent()) {
            throw OperatorException.failure("the attempt takes no more approvals. "
                    + ApprovalText.verdict(policy.describe(attempt).summary()));
        }
        List<Subject> requested = attempt.opening().getRequest().getSubjectsList();
        Optional<String> difference = given.isEmpty() ? Optional.empty() : Subjects.difference(given, requested);
        if (difference.isPresent()) {
            throw OperatorException.failure("nothing was signed, because your " + difference.get()
                    + ". If the content differs, find out why, or use quorate reject");
        }
        Optional<Subject> unseen =
                requested.stream().filter(subject -> !given.contains(subject)).findFirst();
        if (!asks && unseen.isPresent()) {
            throw OperatorException.failure(
                    "nothing was signed, because the subject "
                            + Quoted.whole(unseen.get().getName())
                            + " was not compared: give it with --file, --path or --subject, or omit --yes and confirm it yourself");
        }
        checkDescription(attempt, asks);
        checkNextPin(attempt, asks);
    }

    private void checkDescription(Attempt attempt, boolean asks) {
        Opening opening = attempt.opening();
        if (description.isPresent()
                && !PlainText.normalizeLines(description.get()).equals(opening.getDescription())) {
            throw OperatorException.failure("nothing was signed, because the description is "
                    + Quoted.of(opening.getDescription()) + ", and not that of --description");
        }
        if (description.isEmpty()
                && !asks
                && opening.hasRequest()
                && opening.getRequest().getSubjectsCount() == 0) {
            throw OperatorException.failure(
                    "nothing was signed, because the request has only a description, which was not compared: give it with --description, or omit --yes and read it yourself");
        }
    }

    private void checkNextPin(Attempt attempt, boolean asks) {
        if (!attempt.isAmendment()) {
            if (nextPin.isPresent()) {
                throw OperatorException.usage("--next-pin requires --amendment");
            }
            return;
        }
        if (nextPin.isEmpty() && !asks) {
            throw OperatorException.failure(
                    "nothing was signed, because the next version was not compared: give its pin with --next-pin, or omit --yes and read the changes yourself");
        }
        String proposed = attempt.versions().get(1).pin().toHex();
        if (!nextPin.orElse(proposed).equalsIgnoreCase(proposed)) {
            throw OperatorException.failure(
                    "nothing was signed, because the amendment installs another version than --next-pin: read its changes with quorate approval show --amendment");
        }
    }
}
