package io.quorate.protocol.gossip;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.mempool.Mempool;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Gives pending transactions to the connections that are to carry them, so that each gets those of a key oldest first
 * (consensus.md, Forwarding). When they leave is up to the network. Not thread-safe.
 */
public final class Forwarder {
    private final Mempool mempool;
    private final Network network;
    private final Predicate<TransactionId> isWithheld;
    private final Map<PeerId, Link> links = new TreeMap<>();

    /** The links that get something in this step. Most steps send nothing, and must not visit every link. */
    private final Map<PeerId, Link> busy = new TreeMap<>();

    /** The pending transactions that were broadcast, by sequence number. */
    private final Map<Long, TransactionId> sentToAll = new LinkedHashMap<>();

    /** The transaction up to which all those of its key were given to a link. */
    private record Cursor(long number, TransactionId id) {}

    private final class Link {
        /** The transactions with lower sequence numbers were given to the link when it opened. */
        private final long openedAt = mempool.nextNumber();

        private final Map<PublicKey, Cursor> cursors = new TreeMap<>();

        @SuppressWarnings("HashKeys") // hashed by identity
        private Set<PendingTransaction> added = new LinkedHashSet<>();
    }

    /**
     * Creates a forwarder without peers, for the transactions of {@code mempool}.
     *
     * @param isWithheld whether a transaction must not be relayed merely because a newer one of its key is
     */
    public Forwarder(Mempool mempool, Network network, Predicate<TransactionId> isWithheld) {
        this.mempool = mempool;
        this.network = network;
        this.isWithheld = isWithheld;
    }

    /** Opens the link to a peer, which gets all pending transactions before any newer ones. */
    public void connected(PeerId peer) {
        Link link = new Link();
        mempool.entries().forEach(entry -> link.added.add(entry.pending()));
        links.put(peer, link);
        busy.put(peer, link);
    }

    private Optional<Link> link(PeerId peer) {
        Optional<Link> link = Optional.ofNullable(links.get(peer));
        link.ifPresent(open -> busy.put(peer, open));
        return link;
    }

    /** Gives a transaction of this node's clients to all peers, unless that was done before. */
    public void broadcast(Entry entry) {
        if (sentToAll.put(entry.number(), entry.transaction().id()) == null) {
            links.keySet().forEach(peer -> add(peer, entry));
        }
    }

    /**
     * Gives another node's transaction to a peer, unless that was done before. The older ones of its key go first, because
     * they may have been left to a path that is slower than this one.
     */
    public void relay(PeerId peer, Entry last) {
        link(peer).ifPresent(link -> {
            Transaction transaction = last.transaction();
            Cursor cursor = link.cursors.get(transaction.sender());
            long from = cursor == null ? link.openedAt : cursor.number() + 1;
            if (from <= last.number()) {
                for (Entry entry : mempool.ofSameKey(from, last)) {
                    if (!sentToAll.containsKey(entry.number())
                            && !isWithheld.test(entry.transaction().id())) {
                        link.added.add(entry.pending());
                    }
                }
                link.cursors.put(transaction.sender(), new Cursor(last.number(), transaction.id()));
            }
        });
    }

    /** Gives a transaction to a peer, even if it was sent there before. */
    public void add(PeerId peer, Entry entry) {
        link(peer).ifPresent(link -> link.added.add(entry.pending()));
    }

    /** Hands the transactions of this step to the network. Call this at the end of each step. */
    public void flush() {
        busy.forEach((peer, link) -> {
            if (!link.added.isEmpty()) {
                network.gossip(peer, List.copyOf(link.added));
                // A cleared set would keep the table of its largest size.
                link.added = new LinkedHashSet<>();
            }
        });
        busy.clear();
    }

    /** Forgets the transactions that have left the mempool. Call this each tick. */
    public void dropSettled() {
        sentToAll.values().removeIf(id -> !mempool.contains(id));
        links.values().forEach(link -> link.cursors.values().removeIf(cursor -> !mempool.contains(cursor.id())));
    }

    /** Forgets a peer that has disconnected. */
    public void disconnected(PeerId peer) {
        links.remove(peer);
        busy.remove(peer);
    }
}
