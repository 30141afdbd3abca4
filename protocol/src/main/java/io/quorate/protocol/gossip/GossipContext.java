package io.quorate.protocol.gossip;

import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.fetch.Fetcher;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.ValidatorSet;
import java.util.function.Supplier;

/**
 * The parts of a replica that both {@link VoteGossip} and {@link BlockGossip} use.
 *
 * @param sets the validator sets with which messages are verified now
 */
public record GossipContext(
        Consensus consensus,
        Supplier<EpochSets> sets,
        Peers peers,
        Relay network,
        Repair repair,
        Fetcher fetcher,
        RequestServer requests,
        CatchUp catchUp) {
    ConsensusState state() {
        return consensus.state();
    }

    ValidatorSet set() {
        return state().epoch().set();
    }

    Block head() {
        return state().head();
    }
}
