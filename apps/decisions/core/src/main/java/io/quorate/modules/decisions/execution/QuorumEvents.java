package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.WriteContext;
import io.quorate.modules.decisions.Decision;
import java.util.Map;
import java.util.TreeMap;

/** The events of the module, by the names that subscribers see. */
public final class QuorumEvents {
    /** Event: a decision was opened. Fields: {@code decision}, {@code opener}, {@code quorum}, {@code voteCount}. */
    public static final String DECISION_OPENED = "quorum.decision.opened";

    /**
     * Event: a vote was counted, cast or revealed. Fields: {@code decision}, {@code instanceId}, {@code value}, {@code
     * quorum} and {@code voteCount}.
     */
    public static final String VOTE_CAST = "quorum.vote.cast";

    /**
     * Event: a commitment was made. Fields: {@code decision}, {@code instanceId}, {@code quorum}, {@code voteCount}
     * (still 0).
     */
    public static final String BALLOT_COMMITTED = "quorum.ballot.committed";

    /**
     * Event: a decision has a result. Fields: {@code decision}, {@code value}, {@code voteCount}, {@code quorum}
     * (votes, weight or groups, by the rule) and {@code status}.
     */
    public static final String DECISION_MADE = "quorum.decision.made";

    /**
     * Event: a decision was closed without a result. Fields: {@code decision}, {@code status} ({@code NO_CONSENSUS}
     * or {@code EXPIRED}), {@code voteCount}, {@code quorum}.
     */
    public static final String DECISION_CLOSED = "quorum.decision.closed";

    /** Event: the votes of a decision were dropped. Fields: {@code decision}, {@code voteCount}, {@code quorum}. */
    public static final String DECISION_PRUNED = "quorum.decision.pruned";

    private QuorumEvents() {}

    /**
     * Emits an event with the fields that all share.
     *
     * @param more further names and values, alternating
     */
    static void emit(WriteContext context, String event, Decision decision, String... more) {
        Map<String, String> fields = new TreeMap<>();
        fields.put("decision", decision.topic());
        fields.put("voteCount", Integer.toString(decision.voteCount()));
        fields.put("quorum", Long.toString(decision.rules().required()));
        for (int at = 0; at < more.length; at += 2) {
            fields.put(more[at], more[at + 1]);
        }
        context.emit(event.substring(QuorumModule.NAME.length() + 1), fields);
    }
}
