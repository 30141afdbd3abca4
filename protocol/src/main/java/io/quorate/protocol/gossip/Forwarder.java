package io.quorate.protocol.gossip;

import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.limits.FairQueue;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Sends transactions and evidence to peers, within the budget of each (network.md, Link budgets). What does
 * not fit waits, and later leaves in fewer and longer messages. Evidence goes first, and the members whose transactions
 * wait take turns, so that one member's backlog does not delay another's transactions.
 *
 * <p>A link holds each transaction once, and only while it is pending, so the mempool bounds it. Not thread-safe.
 */
public final class Forwarder {
    /**
     * A link queues as much evidence as the evidence pool holds. Further pieces are dropped, and the pool repeats them
     * later.
     */
    private static final int MAX_EVIDENCE = 1_024;

    /** The fixed cost of a message. It limits a link to 1,000 messages a second, however short they are. */
    private static final long MESSAGE_BYTES = 8 * 1024;

    private final Peers peers;
    private final PeerLimits limits;
    private final Rate budget;
    private final Network network;
    private final Map<PeerId, Link> links = new TreeMap<>();

    /** The links on which something may wait. Most steps send nothing, and must not visit every link. */
    private final Map<PeerId, Link> busy = new TreeMap<>();

    /** The scopes of the members that have signed in this tick, so that none is built for each transaction and peer. */
    private final Map<String, ResourceScope> signers = new LinkedHashMap<>();

    private static final class Link {

        @SuppressWarnings("HashKeys") // each key costs a validator a proven offence
        private final Set<Evidence> evidence = new LinkedHashSet<>();

        private final FairQueue<Transaction> transactions = new FairQueue<>();
        private final Set<TransactionId> queued = new LinkedHashSet<>();

        private Optional<Round> pass = Optional.empty();

        boolean isIdle() {
            return evidence.isEmpty() && transactions.isEmpty() && pass.isEmpty();
        }

        /** Removes as many transactions as one message holds, and skips those that are no longer pending. */
        List<Transaction> nextBatch(Predicate<TransactionId> isPending) {
            List<Transaction> batch = new ArrayList<>();
            long bytes = 0;
            while (batch.size() < Limits.MAX_FORWARDED) {
                long left = Limits.MAX_FORWARDED_BYTES - bytes;
                Optional<Transaction> next = transactions.poll(first -> batch.isEmpty() || first.size() <= left);
                if (next.isEmpty()) {
                    break;
                }
                queued.remove(next.get().id());
                if (isPending.test(next.get().id())) {
                    batch.add(next.get());
                    bytes += next.get().size();
                }
            }
            return batch;
        }
    }

    /** Creates a forwarder that sends to {@code peers} through {@code network}. */
    public Forwarder(Peers peers, Network network, PeerLimits limits) {
        this.limits = limits;
        this.budget = limits.tree().rate(Resource.FORWARDED_BYTES);
        this.peers = peers;
        this.network = network;
    }

    /** Returns what a message costs of the budget of a link, in bytes. */
    public static long cost(Message message) {
        return MESSAGE_BYTES + MessageFootprint.of(message);
    }

    private Optional<Link> link(PeerId peer) {
        if (!peers.has(peer)) {
            return Optional.empty();
        }
        Link link = links.computeIfAbsent(peer, first -> new Link());
        busy.put(peer, link);
        return Optional.of(link);
    }

    /**
     * Queues a pending transaction for a peer.
     *
     * @param member the member that signed it
     */
    public void add(PeerId peer, Transaction transaction, String member) {
        Optional<Link> link = link(peer);
        if (link.isPresent() && link.get().queued.add(transaction.id())) {
            link.get()
                    .transactions
                    .add(signers.computeIfAbsent(member, name -> ResourceScope.signer(name, false)), 1, transaction);
        }
    }

    /** Queues evidence for a peer. */
    public void add(PeerId peer, Evidence evidence) {
        link(peer).filter(link -> link.evidence.size() < MAX_EVIDENCE).ifPresent(link -> link.evidence.add(evidence));
    }

    /** Queues a pass, which tells the leader of a round that transactions are pending (consensus.md, Idle). */
    public void pass(PeerId leader, Round round) {
        link(leader).ifPresent(link -> link.pass = Optional.of(round));
    }

    /** Sends what the budgets allow. Call this at the end of each step. */
    public void flush(Predicate<TransactionId> isPending) {
        List<Message> earlier = List.of();
        for (Map.Entry<PeerId, Link> entry : busy.entrySet()) {
            if (entry.getValue().isIdle()) {
                continue;
            }
            List<Message> due = due(entry.getValue(), limits.connection(entry.getKey()), isPending);
            // Peers that get equal messages get the same objects, which the transport then encodes only once.
            earlier = due.equals(earlier) ? earlier : due;
            earlier.forEach(message -> network.send(entry.getKey(), message));
        }
        busy.values().removeIf(Link::isIdle);
    }

    private List<Message> due(Link link, ResourceScope scope, Predicate<TransactionId> isPending) {

        List<Message> due = new ArrayList<>();
        for (Iterator<Evidence> waiting = link.evidence.iterator();
                waiting.hasNext() && budget.waitNanos(scope) == 0; ) {
            Message message = new Message.EvidenceMessage(waiting.next());
            waiting.remove();
            budget.charge(scope, cost(message));
            due.add(message);
        }
        while (!link.transactions.isEmpty() && budget.waitNanos(scope) == 0) {
            List<Transaction> batch = link.nextBatch(isPending);
            if (!batch.isEmpty()) {
                Message message = new Message.TransactionsMessage(link.pass, batch);
                link.pass = Optional.empty();
                budget.charge(scope, cost(message));
                due.add(message);
            }
        }
        if (link.pass.isPresent()) {
            // This replica's timers are running, so the leader must get the pass even if the budget is used up. There
            // is at most one pass in a view.
            due.add(new Message.TransactionsMessage(link.pass, List.of()));
            link.pass = Optional.empty();
        }
        return due;
    }

    /** Drops the waiting transactions that have left the mempool, so that they take no memory here. Call this each tick. */
    public void dropSettled(Predicate<TransactionId> isPending) {
        signers.clear();
        for (Link link : links.values()) {
            link.queued.removeIf(isPending.negate());
            link.transactions.removeIf(transaction -> !link.queued.contains(transaction.id()));
        }
    }

    /** Drops what waits for a peer that has disconnected. */
    public void disconnected(PeerId peer) {
        links.remove(peer);
        busy.remove(peer);
    }
}
