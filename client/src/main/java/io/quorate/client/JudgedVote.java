package io.quorate.client;

import io.quorate.modules.decisions.SignedBallot;
import java.util.Locale;

/** A vote of a signed decision, and whether a policy counts it for the expected value. */
public record JudgedVote(SignedBallot ballot, Verdict verdict) {
    /** Whether a vote counts. If several reasons apply, it has the first (approvals.md, Evaluation). */
    public enum Verdict {
        /** Its statement names neither the chain of genesis nor the chain that was restarted as this one. */
        OTHER_CHAIN,
        /** Its key has not signed its statement. No honest chain records such a vote. */
        BAD_SIGNATURE,
        WITHDRAWN,
        OTHER_VALUE,
        /** The policy has no approver of this name. */
        NOT_IN_POLICY,
        /** The policy does not have this key for the approver. */
        UNKNOWN_KEY,
        /** The time of the vote is outside the period that the policy gives the key. */
        KEY_NOT_VALID,
        COUNTS;

        /** A stable name for programs: in lower case. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean counts() {
        return verdict == Verdict.COUNTS;
    }

    /** Whether it counts, and is this approver's. */
    public boolean countsFor(Approver approver) {
        return counts() && ballot.voter().equals(approver.name());
    }
}
