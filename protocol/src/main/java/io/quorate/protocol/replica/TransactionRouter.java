package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.gossip.Forwarder;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.RoundRobin;
import io.quorate.protocol.mempool.Mempool;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Chooses the peers that get a pending transaction. See consensus.md, Forwarding and Idle. */
final class TransactionRouter {
    private final Mempool mempool;
    private final Forwarder forwarder;
    private final Peers peers;
    private final RoundRobin relays;

    /** A transaction that a peer has delivered, or else a client. */
    record Arrival(Transaction transaction, Optional<PeerId> from) {}

    TransactionRouter(Mempool mempool, Forwarder forwarder, Peers peers, PeerLimits limits) {
        this.mempool = mempool;
        this.forwarder = forwarder;
        this.peers = peers;
        this.relays = new RoundRobin(limits);
    }

    /** Queues the transactions that are still pending for the peers that their senders have not reached. */
    void forward(List<Arrival> arrivals, ConsensusState state) {
        Map<PeerId, List<PeerId>> targets = new TreeMap<>();
        for (Arrival arrival : arrivals) {
            mempool.entry(arrival.transaction().id()).ifPresent(entry -> {
                if (arrival.from().isPresent()) {
                    targets.computeIfAbsent(arrival.from().get(), source -> targets(source, state))
                            .forEach(peer -> forwarder.relay(peer, entry));
                } else {
                    forwarder.broadcast(entry);
                }
            });
        }
    }

    private List<PeerId> targets(PeerId source, ConsensusState state) {
        ValidatorSet set = state.epoch().set();
        List<PeerId> others = peers.validator(source, set)
                .map(index -> peers.notConnectedTo(index, set, state.round()))
                .orElseGet(() -> towardsValidators(state));
        return others.stream().filter(peer -> !peer.equals(source)).toList();
    }

    /** Any peer may be the only path to a validator that is not connected. */
    private List<PeerId> towardsValidators(ConsensusState state) {
        ValidatorSet set = state.epoch().set();
        boolean reachesAll = peers.connected(set, state.self()).count() == set.size();
        return peers.all().stream()
                .filter(peer -> !reachesAll || peers.validator(peer, set).isPresent())
                .toList();
    }

    /** Sends a transaction to the leader if that is connected. Otherwise any peer may be the only path to the leader. */
    void remind(Transaction transaction, Optional<PeerId> leader) {
        leader.map(List::of).orElseGet(peers::all).forEach(peer -> send(peer, transaction));
    }

    /** Sends transactions again: to the leader if it is connected, and otherwise to each party in turn. */
    void repeat(List<Transaction> stale, Optional<PeerId> leader) {
        if (!stale.isEmpty()) {
            for (PeerId peer : leader.map(List::of).orElseGet(() -> relays.next(1, peers.all()))) {
                stale.forEach(transaction -> send(peer, transaction));
            }
        }
    }

    private void send(PeerId peer, Transaction transaction) {
        mempool.entry(transaction.id()).ifPresent(entry -> forwarder.add(peer, entry));
    }
}
