package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.gossip.Relay;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Tells the leader of a round that a validator's timer runs (consensus.md, Idle). The transaction that has started the timer cannot do
 * that, because the leader may refuse it. A reminder is a message of no transactions that names the round.
 */
final class Reminders {
    private final Peers peers;
    private final PeerLimits limits;
    private final Relay network;

    /** The rounds of the reminders that have arrived, from the current one to the end of the window. */
    private final NavigableSet<Round> received = new TreeSet<>();

    Reminders(Peers peers, PeerLimits limits, Relay network) {
        this.peers = peers;
        this.limits = limits;
        this.network = network;
    }

    /** Sends a reminder to the leader if that is connected. Otherwise any peer may be the only path to the leader. */
    void send(Round round, ValidatorIndex leader, ConsensusState state) {
        Message reminder = new Message.TransactionsMessage(Optional.of(round), List.of());
        peers.of(leader, state.epoch().set())
                .map(List::of)
                .orElseGet(peers::all)
                .forEach(peer -> network.forward(peer, reminder));
    }

    /** Passes the first reminder of a round on. Returns whether it is the first of the view that this replica is leading. */
    boolean onReceived(PeerId from, Round round, ConsensusState state) {
        received.headSet(state.round(), false).clear();
        Optional<ValidatorIndex> leader =
                state.isNear(round) && !state.round().isAfter(round) ? state.leader(round) : Optional.empty();
        if (leader.isEmpty() || !limits.connection(from).isReserved() || !received.add(round)) {
            return false;
        }
        if (!leader.equals(state.self())) {
            send(round, leader.get(), state);
            return false;
        }
        return round.equals(state.round());
    }

    boolean hasArrived(Round round) {
        return received.contains(round);
    }
}
