package io.quorate.node.runtime.core;

import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What the verifiers need to know of a replica after each of its steps. Immutable.
 *
 * @param leaders the leaders of the views whose proposals the replica accepts: from one window before {@code round}, or from view 1
 * @param time the mempool refuses transactions that expire before this
 */
public record ReplicaPosition(EpochSets sets, Round round, List<ValidatorIndex> leaders, BlockTime time) {

    static ReplicaPosition of(Ingress.Knowledge replica) {
        return of(replica, List.of());
    }

    /** @param known the first of the leaders */
    private static ReplicaPosition of(Ingress.Knowledge replica, List<ValidatorIndex> known) {
        Round current = replica.round();
        List<ValidatorIndex> leaders = new ArrayList<>(known);
        for (long view = firstView(current) + known.size();
                view <= current.view().number() + ConsensusConfig.WINDOW;
                view++) {
            leaders.add(
                    replica.leader(new Round(current.epoch(), new View(view))).orElseThrow());
        }
        return new ReplicaPosition(replica.epochSets(), current, Collections.unmodifiableList(leaders), replica.time());
    }

    private static long firstView(Round current) {
        return Math.max(1, current.view().number() - ConsensusConfig.WINDOW);
    }

    /** The position after a further step. Looks each leader up only once. */
    ReplicaPosition next(Ingress.Knowledge replica) {
        Round current = replica.round();
        if (current.equals(round)) {
            return new ReplicaPosition(replica.epochSets(), round, leaders, replica.time());
        }
        long passed = firstView(current) - firstView(round);
        return current.epoch().equals(round.epoch()) && passed < leaders.size()
                ? of(replica, leaders.subList((int) passed, leaders.size()))
                : of(replica);
    }

    /** Returns the leader of a round, if the replica accepts its proposals. */
    public Optional<ValidatorIndex> leader(Round other) {
        long index = other.view().number() - firstView(round);
        return other.epoch().equals(round.epoch()) && index >= 0 && index < leaders.size()
                ? Optional.of(leaders.get((int) index))
                : Optional.empty();
    }
}
