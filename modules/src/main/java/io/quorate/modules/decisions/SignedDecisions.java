package io.quorate.modules.decisions;

import static io.quorate.modules.decisions.QuorumTables.REQUESTS;
import static io.quorate.modules.decisions.QuorumTables.WAITING;

import io.quorate.chain.module.Names;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.modules.statements.Request;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Optional;

/** Reads what only signed decisions have (approvals.md). Another module may use it as it uses {@link Decisions}. */
public final class SignedDecisions {
    private SignedDecisions() {}

    /**
     * An open decision in which an instance has not voted yet.
     *
     * @param position where a further call of {@link #waiting} continues after this entry
     */
    public record Waiting(String instance, Decision decision, String position) {}

    /** The request of a decision; empty if the decision is not signed, or pruned. */
    public static Optional<Request> request(StateReader state, Decision decision) {
        if (!decision.isSigned() || decision.pruned()) {
            return Optional.empty();
        }
        return state.get(REQUESTS, Decisions.key(decision)).map(Request::of);
    }

    /**
     * All votes of a signed decision in the order of their arrival, also late and withdrawn ones.
     *
     * @param now the time of the state's last block or later
     */
    public static List<SignedBallot> ballots(StateReader state, Decision decision, BlockTime now) {
        return Decisions.ballots(state, decision).stream()
                .map(stored -> SignedBallot.of(state, decision, stored, now))
                .toList();
    }

    /** The vote of an instance in a signed decision. */
    public static Optional<SignedBallot> ballot(StateReader state, Decision decision, String instance, BlockTime now) {
        return Decisions.ballot(state, decision, instance).map(stored -> SignedBallot.of(state, decision, stored, now));
    }

    /**
     * The votes of a member's instances that signed decisions wait for. They are ordered by the member that opened the
     * decision, and then from the oldest on, so that a reader can skip an opener that floods it. A decision whose deadline
     * has passed stays among them until a block closes it, so check its status.
     *
     * @param after a {@link Waiting#position}, a result of {@link #before} or {@link #after}, or the empty string to begin
     */
    public static List<Waiting> waiting(StateReader state, String member, String after, int limit) {
        String prefix = member + "/";
        return state.scanPrefix(WAITING, prefix, prefix + after + "\0", limit).stream()
                .map(entry -> new Waiting(
                        Names.of(member, entry.getKey().substring(entry.getKey().lastIndexOf('/') + 1)),
                        Decisions.find(state, entry.getValue().getTopic()).orElseThrow(),
                        entry.getKey().substring(prefix.length())))
                .toList();
    }

    /** The position before the decisions that a member has opened. */
    public static String before(String opener) {
        return opener + "/";
    }

    /** The position after the decisions that a member has opened. In ASCII, the digit 0 follows the slash. */
    public static String after(String opener) {
        return opener + "0";
    }

    static String waitingKey(Decision decision, String instance) {
        return String.join(
                "/",
                Names.member(instance).orElseThrow(),
                decision.opening().member(),
                Table.sortable(decision.opening().number()),
                Names.local(instance));
    }
}
