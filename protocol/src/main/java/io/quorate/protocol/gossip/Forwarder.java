package io.quorate.protocol.gossip;

import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.mempool.Mempool;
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

/**
 * Sends transactions and evidence to peers, within the budget of each (network.md, Link budgets). What does
 * not fit waits, and later leaves in fewer and longer messages. Evidence goes first, and the members whose transactions
 * wait take turns, so that one member's backlog does not delay another's transactions.
 *
 * <p>Not thread-safe.
 */
public final class Forwarder {
    /**
     * A link queues as much evidence as the evidence pool holds. Further pieces are dropped, and the pool repeats them
     * later.
     */
    private static final int MAX_EVIDENCE = 1_024;

    /** The fixed cost of a message. It limits a link to 1,000 messages a second, however short they are. */
    private static final long MESSAGE_BYTES = 8 * 1024;

    private final Mempool mempool;
    private final PeerLimits limits;
    private final Rate budget;
    private final Network network;
    private final Map<PeerId, Link> links = new TreeMap<>();

    /** The links on which something may wait. Most steps send nothing, and must not visit every link. */
    private final Map<PeerId, Link> busy = new TreeMap<>();

    /** The pending transactions that were broadcast, by sequence number. Later links get them with the backlog. */
    private final Map<Long, TransactionId> sentToAll = new LinkedHashMap<>();

    private final class Link {
        @SuppressWarnings("HashKeys") // each key costs a validator a proven offence
        private final Set<Evidence> evidence = new LinkedHashSet<>();

        private final TransactionQueue transactions = new TransactionQueue(mempool);
        private Optional<Round> pass = Optional.empty();

        boolean isIdle() {
            return evidence.isEmpty() && transactions.isEmpty() && pass.isEmpty();
        }
    }

    /** Creates a forwarder without peers, for the transactions of {@code mempool}. */
    public Forwarder(Mempool mempool, Network network, PeerLimits limits) {
        this.limits = limits;
        this.budget = limits.tree().rate(Resource.FORWARDED_BYTES);
        this.mempool = mempool;
        this.network = network;
    }

    /** Returns what a message costs of the budget of a link, in bytes. */
    public static long cost(Message message) {
        return MESSAGE_BYTES + MessageFootprint.of(message);
    }

    /** Opens the link to a peer, which gets the pending transactions of each member before any newer ones. */
    public void connected(PeerId peer) {
        Link link = new Link();
        links.put(peer, link);
        busy.put(peer, link);
    }

    private Optional<Link> link(PeerId peer) {
        Optional<Link> link = Optional.ofNullable(links.get(peer));
        link.ifPresent(open -> busy.put(peer, open));
        return link;
    }

    /** Queues a transaction of this node's clients for all peers, unless that was done before. */
    public void broadcast(Entry entry) {
        if (sentToAll.put(entry.number(), entry.transaction().id()) == null) {
            links.keySet().forEach(peer -> add(peer, entry));
        }
    }

    /**
     * Queues another node's transaction for a peer, unless that was done before. The older ones of its key go first,
     * because they may have been left to a path that is slower than this one (consensus.md, Forwarding).
     */
    public void relay(PeerId peer, Entry entry) {
        link(peer).ifPresent(link -> link.transactions.addUpTo(entry, sentToAll::containsKey));
    }

    /** Queues a transaction for a peer, even if it was sent there before. */
    public void add(PeerId peer, Entry entry) {
        link(peer).ifPresent(link -> link.transactions.add(entry));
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
    public void flush() {
        List<Message> earlier = List.of();
        for (Map.Entry<PeerId, Link> entry : busy.entrySet()) {
            if (entry.getValue().isIdle()) {
                continue;
            }
            List<Message> due = due(entry.getValue(), limits.connection(entry.getKey()));
            // Peers that get equal messages get the same objects, which the transport then encodes only once.
            earlier = due.equals(earlier) ? earlier : due;
            earlier.forEach(message -> network.send(entry.getKey(), message));
        }
        busy.values().removeIf(Link::isIdle);
    }

    private List<Message> due(Link link, ResourceScope scope) {

        List<Message> due = new ArrayList<>();
        for (Iterator<Evidence> waiting = link.evidence.iterator();
                waiting.hasNext() && budget.waitNanos(scope) == 0; ) {
            Message message = new Message.EvidenceMessage(waiting.next());
            waiting.remove();
            budget.charge(scope, cost(message));
            due.add(message);
        }
        while (!link.transactions.isEmpty() && budget.waitNanos(scope) == 0) {
            List<Transaction> batch = link.transactions.nextBatch();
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

    /**
     * Drops the waiting transactions that have left the mempool, so that they take no memory here. Call this each tick.
     */
    public void dropSettled() {
        sentToAll.values().removeIf(id -> !mempool.contains(id));
        links.values().forEach(link -> link.transactions.dropSettled());
    }

    /** Drops what waits for a peer that has disconnected. */
    public void disconnected(PeerId peer) {
        links.remove(peer);
        busy.remove(peer);
    }
}
