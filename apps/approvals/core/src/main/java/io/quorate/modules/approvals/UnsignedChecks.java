package io.quorate.modules.approvals;

import io.quorate.chain.module.RejectedException;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * The checks of execution that a dry run repeats, since they need no signature. Each throws the {@link
 * RejectedException} of the call. Stateless.
 */
public final class UnsignedChecks {
    private static final Duration MAX_TIME_TO_DEADLINE = Duration.ofDays(366);

    private UnsignedChecks() {}

    public static void requireHostsAndMembers(PolicyVersion version, boolean development, Predicate<String> isMember) {
        if (!development && !version.sharedHosts().isEmpty()) {
            throw ApprovalFailures.SHARED_HOST.reject();
        }
        // Nobody could revoke the keys of a member whose name is misspelled.
        for (String member : version.holders().map(KeyHolder::member).distinct().toList()) {
            if (!isMember.test(member)) {
                throw ApprovalFailures.NO_SUCH_MEMBER.reject(member);
            }
        }
    }

    /** Requires that the last attempt of a name leaves room for another. */
    public static void requireNotWaiting(Attempt last, BlockTime time) {
        if (Verdicts.status(last, time) == Status.WAITING) {
            throw ApprovalFailures.OTHER_WAITING.reject(last.id().getName().getName());
        }
    }

    public static void requireDeadline(Opening opening, BlockTime time) {
        long timeToDeadline = opening.getDeadline() - time.millis();
        if (timeToDeadline <= 0 || timeToDeadline > MAX_TIME_TO_DEADLINE.toMillis()) {
            throw ApprovalFailures.INVALID_DEADLINE.reject();
        }
    }
}
