package io.quorate.apps.approvals.client;

import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Lapse;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import java.time.Instant;
import java.util.stream.Collectors;

/** Explains a verdict in one sentence, which says what can be done next. Stateless. */
public final class VerdictText {
    private VerdictText() {}

    /** The sentence that follows the status. */
    public static String reason(Attempt attempt, Verdict verdict) {
        String stolen = attempt.votes().stream()
                .filter(vote -> vote.getVote().getChoice() == Choice.APPROVE
                        && attempt.isStolenSinceVote(PolicyKeys.signerOf(vote.getSigned())))
                .map(vote -> vote.getVote().getSigner())
                .distinct()
                .collect(Collectors.joining(", "));
        boolean mattered = verdict.getStatus() == Status.LAPSED && !stolen.isEmpty();
        return (mattered ? "a report of theft has voided the approval of " + stolen + "; " : "")
                + explanation(attempt, verdict);
    }

    private static String explanation(Attempt attempt, Verdict verdict) {
        String again = attempt.isAmendment() ? "open the amendment again" : "request it again";
        return switch (verdict.getStatus()) {
            case WAITING -> progress(attempt) + "; missing: " + String.join(", ", verdict.getMissingList());
            case APPROVED -> progress(attempt) + ": " + chosen(attempt, Choice.APPROVE);
            case REJECTED ->
                "it was rejected by " + chosen(attempt, Choice.REJECT)
                        + ", and cannot be approved unless one of those who rejected it approves"
                        + (verdict.getMissingCount() == 0 ? " a new attempt" : "");
            case LAPSED -> lapse(attempt, verdict.getLapse(), again);
            case EXPIRED ->
                "its validity ended at "
                        + Instant.ofEpochMilli(attempt.opening().getRequest().getValidUntil()) + ": " + again;
            case CANCELLED ->
                "it was cancelled by "
                        + (attempt.state().getCancellation().hasSignature()
                                ? attempt.opening().getSigner()
                                : "an operator of member " + attempt.opener().member())
                        + ": " + again;
            case IN_EFFECT ->
                "it has installed version " + attempt.opening().getNextVersion().getNumber();
            case SUPERSEDED -> "another amendment took effect first: " + again + " for the current version";
            case STATUS_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalStateException("a verdict has no status");
        };
    }

    private static String lapse(Attempt attempt, Lapse lapse, String again) {
        return switch (lapse) {
            case OPENER_KEY_STOLEN -> "the key that opened it was reported as stolen: " + again + " with another key";
            case POLICY_AMENDED ->
                "the policy was amended, and the attempt takes no more approvals: " + again
                        + " under the current version";
            case DEADLINE_PASSED ->
                "its deadline passed at "
                        + Instant.ofEpochMilli(attempt.opening().getDeadline()) + ", and too few approvals stand: "
                        + again;
            case LATER_ATTEMPT -> "a later attempt has replaced it";
            case TOO_FEW_KEYS ->
                "too few people can still approve it, because keys are revoked or used up or the requester has no"
                        + " vote: lift a revocation, or amend the policy if enough people can still approve that, and "
                        + again;
            case LAPSE_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalStateException("a lapse has no reason");
        };
    }

    private static String progress(Attempt attempt) {
        return attempt.versions().stream()
                .map(version -> Verdicts.approvingGroups(attempt, version) + " of "
                        + version.groups().size() + " groups have approved, and version "
                        + version.message().getNumber() + " of the policy needs "
                        + Verdicts.neededGroups(attempt, version))
                .collect(Collectors.joining("; "));
    }

    private static String chosen(Attempt attempt, Choice choice) {
        return attempt.versions().stream()
                .flatMap(PolicyVersion::people)
                .filter(person -> attempt.hasVote(person) && attempt.hasChosen(person, choice))
                .map(KeyHolder::name)
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
