package io.quorate.protocol.gossip;

import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.BlockTime;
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
 * Sends transactions and evidence to peers, within the {@link LinkBudget} of each (network.md, Link budgets). What does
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

    private final Peers peers;
    private final Network network;
    private final Map<PeerId, Link> links = new TreeMap<>();

    /** The links on which something may wait. Most steps send nothing, and must not visit every link. */
    private final Map<PeerId, Link> busy = new TreeMap<>();

    private static final class Link {
        private final LinkBudget budget = new LinkBudget();
        private final Set<Evidence> evidence = new LinkedHashSet<>();
        /** The waiting transactions of each member. The member whose turn is next comes first. */
        private final Map<String, Map<TransactionId, Transaction>> transactions = new LinkedHashMap<>();

        private Optional<Round> pass = Optional.empty();

        boolean isIdle() {
            return evidence.isEmpty() && transactions.isEmpty() && pass.isEmpty();
        }

        /** Removes as many transactions as one message holds, and skips those that are no longer pending. */
        List<Transaction> nextBatch(Predicate<TransactionId> isPending) {
            List<Transaction> batch = new ArrayList<>();
            long bytes = 0;
            while (!transactions.isEmpty() && batch.size() < Limits.MAX_FORWARDED) {
                Map.Entry<String, Map<TransactionId, Transaction>> turn =
                        transactions.entrySet().iterator().next();
                Map<TransactionId, Transaction> waiting = turn.getValue();
                Transaction next = waiting.values().iterator().next();
                if (isPending.test(next.id())) {
                    bytes += next.size();
                    if (!batch.isEmpty() && bytes > Limits.MAX_FORWARDED_BYTES) {
                        break;
                    }
                    batch.add(next);
                }
                waiting.remove(next.id());
                transactions.remove(turn.getKey());
                if (!waiting.isEmpty()) {
                    transactions.put(turn.getKey(), waiting);
                }
            }
            return batch;
        }
    }

    /** Creates a forwarder that sends to {@code peers} through {@code network}. */
    public Forwarder(Peers peers, Network network) {
        this.peers = peers;
        this.network = network;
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
        link(peer)
                .ifPresent(link -> link.transactions
                        .computeIfAbsent(member, first -> new LinkedHashMap<>())
                        .put(transaction.id(), transaction));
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
    public void flush(BlockTime now, Predicate<TransactionId> isPending) {
        List<Message> earlier = List.of();
        for (Map.Entry<PeerId, Link> entry : busy.entrySet()) {
            if (entry.getValue().isIdle()) {
                continue;
            }
            List<Message> due = due(entry.getValue(), now, isPending);
            // Peers that get equal messages get the same objects, which the transport then encodes only once.
            earlier = due.equals(earlier) ? earlier : due;
            earlier.forEach(message -> network.send(entry.getKey(), message));
        }
        busy.values().removeIf(Link::isIdle);
    }

    private static List<Message> due(Link link, BlockTime now, Predicate<TransactionId> isPending) {
        link.budget.refill(now);
        List<Message> due = new ArrayList<>();
        for (Iterator<Evidence> waiting = link.evidence.iterator(); waiting.hasNext() && link.budget.hasRoom(); ) {
            Message message = new Message.EvidenceMessage(waiting.next());
            waiting.remove();
            link.budget.spend(message);
            due.add(message);
        }
        while (!link.transactions.isEmpty() && link.budget.hasRoom()) {
            List<Transaction> batch = link.nextBatch(isPending);
            if (!batch.isEmpty()) {
                Message message = new Message.TransactionsMessage(link.pass, batch);
                link.pass = Optional.empty();
                link.budget.spend(message);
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
        for (Link link : links.values()) {
            link.transactions.values().forEach(waiting -> waiting.keySet().removeIf(isPending.negate()));
            link.transactions.values().removeIf(Map::isEmpty);
        }
    }

    /** Drops what waits for a peer that has disconnected. */
    public void disconnected(PeerId peer) {
        links.remove(peer);
        busy.remove(peer);
    }
}
