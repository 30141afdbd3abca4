package io.quorate.node.runtime.core;

import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * What the verifiers need to know of a replica after each of its steps. Immutable.
 *
 * @param leaders the leaders of the rounds whose proposals the replica accepts
 * @param time the mempool refuses transactions that expire before this
 */
public record ReplicaPosition(EpochSets sets, Round round, Map<Round, ValidatorIndex> leaders, BlockTime time) {
    static ReplicaPosition of(Ingress.Knowledge replica) {
        Round current = replica.round();
        long view = current.view().number();
        Map<Round, ValidatorIndex> leaders = new HashMap<>();
        for (long near = Math.max(1, view - ConsensusConfig.WINDOW); near <= view + ConsensusConfig.WINDOW; near++) {
            Round round = new Round(current.epoch(), new View(near));
            replica.leader(round).ifPresent(leader -> leaders.put(round, leader));
        }
        return new ReplicaPosition(replica.epochSets(), current, Collections.unmodifiableMap(leaders), replica.time());
    }

    /** The position after a further step. Looks the leaders up only once in each round. */
    ReplicaPosition next(Ingress.Knowledge replica) {
        return replica.round().equals(round)
                ? new ReplicaPosition(replica.epochSets(), round, leaders, replica.time())
                : of(replica);
    }
}
