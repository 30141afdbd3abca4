package io.quorate.modules.decisions;

import static io.quorate.modules.decisions.QuorumTables.REQUESTS;
import static io.quorate.modules.decisions.QuorumTables.WAITING;

import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.modules.approvals.Request;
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
     * The votes that signed decisions wait for, by instance and then in the order of opening. A decision whose deadline has
     * passed stays among them until a block closes it, so check its status.
     *
     * @param voter an instance's full name, or a member's name for all its instances
     * @param after the position of the last entry that the caller has; the empty string to begin
     */
    public static List<Waiting> waiting(StateReader state, String voter, String after, int limit) {
        String prefix = voter + "/";
        return state.scan(WAITING, after.startsWith(prefix) ? after + "\0" : prefix, limit).stream()
                .filter(entry -> entry.getKey().startsWith(prefix))
                .map(entry -> new Waiting(
                        entry.getKey().substring(0, entry.getKey().lastIndexOf('/')),
                        Decisions.find(state, entry.getValue().getTopic()).orElseThrow(),
                        entry.getKey()))
                .toList();
    }

    static String waitingKey(Decision decision, String instance) {
        return instance + "/" + Table.sortable(decision.opening().number());
    }
}
