package io.quorate.client;

import io.quorate.modules.BuiltInQueries.DecisionView;
import io.quorate.protocol.receipt.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The result of checking a receipt against a {@link Policy}. Only {@link Approved} is an approval. */
public sealed interface Approval {
    /** All votes of the signed decision that the receipt shows, also those that do not count; none if it shows no such decision. */
    List<JudgedVote> votes();

    /**
     * The receipt is verified, and enough of the policy's approvers have signed for what the caller expects.
     */
    record Approved(Outcome.Proven proof, DecisionView decision, List<JudgedVote> votes) implements Approval {}

    /**
     * The receipt is verified, but does not meet the policy.
     *
     * @param reason for people
     * @param pending whether a later receipt may still be approved
     * @param decision empty if the receipt shows no well-formed decision on the topic
     */
    record NotMet(
            Outcome.Proven proof,
            Demand demand,
            String reason,
            boolean pending,
            Optional<DecisionView> decision,
            List<JudgedVote> votes)
            implements Approval {}

    /** The receipt proves nothing. */
    record Unproven(Outcome.Unproven refusal) implements Approval {
        @Override
        public List<JudgedVote> votes() {
            return List.of();
        }
    }

    /** The demands on a verified receipt, in the order in which they are checked. */
    enum Demand {
        /** The receipt shows a decision on the topic. */
        TOPIC,
        /** The decision is signed, well-formed, and not pruned. */
        SIGNED,
        /** The caller's subjects are among those of the request, and there is one if the request has any. */
        SUBJECT,
        /** The validity of the request has not ended by the caller's clock. */
        VALIDITY,
        /** The decision is decided for the expected value. */
        RESULT,
        /** Enough votes count. */
        SIGNATURES,
        /** The receipt is as recent as the caller demands. */
        AGE;

        /** A stable name for programs: in lower case. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
