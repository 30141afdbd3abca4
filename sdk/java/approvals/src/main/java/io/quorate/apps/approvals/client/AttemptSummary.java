package io.quorate.apps.approvals.client;

import io.quorate.api.json.Doc;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Optional;

/** An attempt with its verdict, in lists. */
public record AttemptSummary(
        @Doc("the policy's name") String policy,
        @Doc("the name of the request or amendment") String name,
        @Doc("whether it is an amendment") boolean amendment,
        @Doc("the attempt's number, from 1") int attempt,

        @Doc("WAITING, APPROVED, REJECTED, LAPSED, EXPIRED, CANCELLED, IN_EFFECT or SUPERSEDED")
        String status,

        @Doc("why it has lapsed: OPENER_KEY_STOLEN, POLICY_AMENDED, DEADLINE_PASSED, LATER_ATTEMPT or TOO_FEW_KEYS")
        Optional<String> lapse,

        @Doc("a sentence that explains the status") String reason,
        @Doc("the people whose approval can still help") List<String> missing,
        @Doc("who opened it") String signer,
        @Doc("when the chain accepted the opening") BlockTime openedMillis,
        @Doc("when it stops taking approvals") BlockTime deadlineMillis,
        @Doc("the first line of the description") String title) {

    public static AttemptSummary of(Attempt attempt, Verdict verdict) {
        Opening opening = attempt.opening();
        Name name = attempt.id().getName();
        return new AttemptSummary(
                name.getPolicy(),
                name.getName(),
                name.getAmendment(),
                attempt.id().getNumber(),
                verdict.getStatus().name(),
                verdict.getStatus() == Status.LAPSED
                        ? Optional.of(verdict.getLapse().name())
                        : Optional.empty(),
                VerdictText.reason(attempt, verdict),
                List.copyOf(verdict.getMissingList()),
                opening.getSigner(),
                new BlockTime(attempt.stored().getSigned().getTime()),
                new BlockTime(opening.getDeadline()),
                opening.getDescription().lines().findFirst().orElse(""));
    }
}
