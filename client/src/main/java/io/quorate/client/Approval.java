package io.quorate.client;

import io.quorate.modules.LedgerQueries.DecisionView;
import io.quorate.protocol.receipt.Outcome;
import java.util.Locale;

/** The result of checking a receipt against a {@link Policy}. Only {@link Approved} is an approval. */
public sealed interface Approval {
    /** The receipt is verified, and the policy's electors have decided for the expected value by its rules. */
    record Approved(Outcome.Proven proof, DecisionView decision) implements Approval {}

    /** The receipt is verified, but does not meet the policy; {@code reason} is for people. */
    record NotMet(Outcome.Proven proof, Demand demand, String reason) implements Approval {}

    /** The receipt proves nothing. */
    record Unproven(Outcome.Unproven refusal) implements Approval {}

    /** The demands on a verified receipt, in the order in which they are checked. */
    enum Demand {
        /** The receipt shows a decision on the topic. */
        TOPIC,
        /** Its electors, groups and thresholds are exactly the policy's. */
        ELECTORS,
        /** Its quorum and weighting are the policy's. */
        RULE,
        /** The policy's opener, if it has one, opened it. */
        OPENER,
        /** It is closed. This is the only demand on an existing decision that a later receipt may still meet. */
        CLOSED,
        /** Its result is the expected value. */
        RESULT,
        /** Each vote for the result was made with a key that the policy accepts for its elector. */
        KEYS;

        /** A stable name for programs: in lower case. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
