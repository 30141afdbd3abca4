package io.quorate.simulator.explore;

import io.quorate.protocol.types.Round;
import java.util.List;

/**
 * A state of one replica: events that lead to it, and everything about it that matters to others.
 *
 * @param inputs the events that lead to this state
 * @param text all that distinguishes it from other states, see {@link StateFingerprint}
 * @param done whether the replica has sent everything it can within the bounds
 * @param settled whether it can neither propose nor notarize any more within the bounds
 * @param votes the subjects of the votes that it sent
 * @param proposals the subjects that it proposed
 * @param held the subjects of its certificates
 * @param known the leaders' proposals that it knows since its last start
 * @param seen the proposals that arrived since its last start
 * @param heard the single votes that arrived since its last start
 * @param died whether it has ever crashed
 * @param recovery how far it is on the way through the loss of its disk
 * @param round its current round
 * @param leader the leader of that round
 * @param timer whether the timers of its view can still fire
 * @param idle whether it is a leader that waits for transactions
 */
record ReplicaState(
        List<ExplorerInput> inputs,
        String text,
        boolean done,
        boolean settled,
        long votes,
        long proposals,
        long held,
        long known,
        List<Integer> seen,
        List<ExplorerInput> heard,
        boolean died,
        DiskLoss.Stage recovery,
        Round round,
        int leader,
        boolean timer,
        boolean idle) {
    /** The part of a state that matters to other replicas. */
    record Shown(long votes, long proposals, boolean died) {}

    Shown shown() {
        return new Shown(votes, proposals, died);
    }

    /** Whether this replica has sent the same messages as in another state. */
    boolean saysNoMoreThan(ReplicaState other) {
        return votes == other.votes && proposals == other.proposals;
    }
}
