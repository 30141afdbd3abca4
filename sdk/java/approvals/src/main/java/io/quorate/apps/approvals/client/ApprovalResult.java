package io.quorate.apps.approvals.client;

import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.protocol.receipt.Outcome;
import java.util.Locale;
import java.util.Optional;

/** What a receipt says about a request. It is an approval only if {@link #isApproved} is true. */
public sealed interface ApprovalResult {
    /** Whether the caller may use its subjects. */
    default boolean isApproved() {
        return this instanceof Judged judged && judged.verdict().getStatus() == Status.APPROVED;
    }

    /**
     * The attempt that the receipt shows, if its signatures are valid, even if it is not the one that the caller needs.
     */
    Optional<Judged> shown();

    /**
     * The receipt is verified, and shows an authentic attempt with the caller's name and subjects. Not thread-safe.
     *
     * @param verdict the attempt's status, whose votes are missing, and why it has lapsed
     */
    record Judged(Outcome.Proven proof, Attempt attempt, Verdict verdict) implements ApprovalResult {
        @Override
        public Optional<Judged> shown() {
            return Optional.of(this);
        }
    }

    /**
     * The receipt is verified, but gives no verdict on what the caller asked.
     *
     * @param reason a sentence for people
     */
    record Refused(Outcome.Proven proof, Cause cause, String reason, Optional<Judged> shown)
            implements ApprovalResult {}

    /** The receipt proves nothing. */
    record Unproven(Outcome.Unproven refusal) implements ApprovalResult {
        @Override
        public Optional<Judged> shown() {
            return Optional.empty();
        }
    }

    /** Why a verified receipt gives no verdict. See approvals.md, Verification. */
    enum Cause {
        /** Its entries are forged, or are not those of this pin and name. */
        INVALID,
        /** Its block is older than the caller accepts, or lies ahead of the caller's clock. */
        AGE,
        /** No version of a policy has the pin as its hash. */
        UNKNOWN_PIN,
        /** The policy has no request of this name. */
        NOT_REQUESTED,
        /** The request was made under a version before the pin. */
        OLDER_VERSION,
        /** One of the caller's subjects is not in the request, or the caller has given none. */
        OTHER_SUBJECTS;

        /** A stable name for programs, in lower case. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
