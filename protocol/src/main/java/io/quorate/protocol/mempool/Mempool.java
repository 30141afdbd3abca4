package io.quorate.protocol.mempool;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Holds pending transactions, grouped by source: the clients of this node, and each of its peers. See consensus.md,
 * Mempool.
 *
 * <p>Sender keys cost nothing, so fairness is among sources, not senders. Blocks take transactions from each source in
 * turn, oldest first. When the pool is full, the newest transaction of the peer with the largest share is evicted; its
 * origin will send it again. Transactions of this node's clients are never evicted, since the client was told that they
 * are pending. Not thread-safe.
 */
public final class Mempool {
    /**
     * Maximum number of transactions with evidence. Blocks take only a few of them, so without this limit they would
     * accumulate and fill the pool.
     */
    public static final int MAX_EVIDENCE = 16 * Application.MAX_ACCUSATIONS;

    /** Maximum number of transactions with evidence of one sender: as many as a block takes. */
    public static final int MAX_EVIDENCE_PER_SENDER = Application.MAX_ACCUSATIONS;

    private final MempoolConfig config;
    private final Predicate<Transaction> hasEvidence;
    private final Map<TransactionId, Entry> entries = new LinkedHashMap<>();
    private final Source clients = new Source();
    /** Transactions of disconnected peers. They share one source, so that a peer gains nothing by reconnecting. */
    private final Source departed = new Source();

    private final NavigableMap<PeerId, Source> peers = new TreeMap<>();
    private final NavigableMap<PublicKey, Usage> bySender = new TreeMap<>();
    private final NavigableMap<Deadline, TransactionId> byExpiry = new TreeMap<>();
    private long bytes;
    private int accusations;
    private long sequence;

    /**
     * Creates an empty mempool.
     *
     * @param hasEvidence whether a transaction holds evidence
     */
    public Mempool(MempoolConfig config, Predicate<Transaction> hasEvidence) {
        this.config = config;
        this.hasEvidence = hasEvidence;
    }

    /** The transactions of one source by sequence number, oldest first. */
    private static final class Source {
        private final NavigableMap<Long, Entry> entries = new TreeMap<>();
        private long bytes;
        /** The sequence number at which its oldest transaction last left the pool. */
        private long servedAt;

        void put(Entry entry) {
            entries.put(entry.number(), entry);
            bytes += entry.transaction().size();
        }

        boolean remove(Entry entry, long now) {
            if (!entries.isEmpty() && entries.firstKey() == entry.number()) {
                servedAt = now;
            }
            boolean known = entries.remove(entry.number()) != null;
            bytes -= known ? entry.transaction().size() : 0;
            return known;
        }
    }

    private record Entry(
            Verified<Transaction> verified, long viewNumber, boolean accusation, Optional<PeerId> from, long number) {
        Transaction transaction() {
            return verified.value();
        }
    }

    /** The number and size of one sender's pending transactions. */
    private record Usage(int count, long bytes, int accusations) {
        static final Usage NONE = new Usage(0, 0, 0);

        Usage plus(Entry entry) {
            return new Usage(count + 1, bytes + entry.transaction().size(), accusations + (entry.accusation() ? 1 : 0));
        }

        Usage minus(Entry entry) {
            return new Usage(count - 1, bytes - entry.transaction().size(), accusations - (entry.accusation() ? 1 : 0));
        }
    }

    private record Deadline(BlockTime expiry, TransactionId id) implements Comparable<Deadline> {
        static Deadline of(Transaction transaction) {
            return new Deadline(transaction.expiry(), transaction.id());
        }

        @Override
        public int compareTo(Deadline other) {
            int byExpiry = expiry.compareTo(other.expiry);
            return byExpiry != 0 ? byExpiry : id.compareTo(other.id);
        }
    }

    /**
     * Adds a transaction, if there is room. The caller must have asked the application whether it has expired or is
     * final.
     *
     * @param from the peer that sent it; empty for a client of this node
     * @param viewNumber the number of the current view, for {@link #pendingSinceBefore}
     */
    public Admission add(Verified<Transaction> verified, Optional<PeerId> from, long viewNumber) {
        Transaction transaction = verified.value();
        if (entries.containsKey(transaction.id())) {
            return new Admission.Known();
        }
        Entry entry = new Entry(verified, viewNumber, hasEvidence.test(transaction), from, sequence++);
        Usage usage = bySender.getOrDefault(transaction.sender(), Usage.NONE).plus(entry);
        if (usage.count() > config.senderTransactions() || usage.bytes() > config.senderBytes()) {
            return new Admission.Refused(
                    Admission.Refused.SENDER_SHARE,
                    "with this one the sender would have " + usage.count() + " transactions of " + usage.bytes()
                            + " bytes pending, its quota is " + config.senderTransactions() + " of "
                            + config.senderBytes() + "; retry later");
        }
        if (usage.accusations() > MAX_EVIDENCE_PER_SENDER) {
            return new Admission.Refused(
                    Admission.Refused.SENDER_SHARE,
                    "the sender has " + MAX_EVIDENCE_PER_SENDER
                            + " transactions with evidence pending, which is its quota; retry later");
        }
        if (entry.accusation() && accusations >= MAX_EVIDENCE) {
            return new Admission.Refused(
                    Admission.Refused.MEMPOOL_FULL,
                    accusations + " transactions with evidence are pending: the mempool is full; retry later");
        }
        if (!makeRoom(from, transaction.size())) {
            return new Admission.Refused(
                    Admission.Refused.MEMPOOL_FULL,
                    entries.size() + " transactions of " + bytes
                            + " bytes are pending: the mempool is full; retry later");
        }
        entries.put(transaction.id(), entry);
        from.ifPresent(peer -> peers.putIfAbsent(peer, new Source()));
        source(from).put(entry);
        accusations += entry.accusation() ? 1 : 0;
        bySender.put(transaction.sender(), usage);
        byExpiry.put(Deadline.of(transaction), transaction.id());
        bytes += transaction.size();
        return new Admission.Added();
    }

    /** The source of a peer, or of the clients; a new empty one for an unknown peer. */
    private Source source(Optional<PeerId> from) {
        return from.map(peer -> peers.getOrDefault(peer, new Source())).orElse(clients);
    }

    /**
     * Evicts the newest transactions of peers with a larger share, until {@code size} bytes fit; false if they do not.
     */
    private boolean makeRoom(Optional<PeerId> from, int size) {
        Source own = source(from);
        while (entries.size() >= config.transactions() || bytes + size > config.bytes()) {
            boolean byBytes = bytes + size > config.bytes();
            ToLongFunction<Source> share = source -> byBytes ? source.bytes : source.entries.size();
            Source largest = Stream.concat(Stream.of(departed), peers.values().stream())
                    .max(Comparator.comparingLong(share))
                    .orElse(departed);
            // At equal shares a client has priority over a peer: it may know no other node.
            long margin = from.isEmpty() ? 0 : byBytes ? size : 1;
            if (share.applyAsLong(largest) <= share.applyAsLong(own) + margin) {
                return false;
            }
            remove(largest.entries.lastEntry().getValue().transaction().id());
        }
        return true;
    }

    /**
     * Called when a peer disconnects. Its transactions stay, but share one source with those of other disconnected
     * peers.
     */
    public void disconnected(PeerId peer) {
        Optional.ofNullable(peers.remove(peer))
                .ifPresent(gone -> gone.entries.values().forEach(departed::put));
    }

    /** How many transactions would go into blocks before the next one of a client. */
    public int aheadOfClient() {
        int turns = clients.entries.size() + 1;
        return clients.entries.size()
                + Stream.concat(Stream.of(departed), peers.values().stream())
                        .mapToInt(source -> Math.min(turns, source.entries.size()))
                        .sum();
    }

    /** Whether a transaction is pending. */
    public boolean contains(TransactionId id) {
        return entries.containsKey(id);
    }

    /** The pending transaction with this id. */
    public Optional<Verified<Transaction>> get(TransactionId id) {
        return Optional.ofNullable(entries.get(id)).map(Entry::verified);
    }

    /** Removes final transactions; ids that are not pending are ignored. */
    public void remove(Collection<TransactionId> ids) {
        ids.forEach(this::remove);
    }

    /** Removes the transactions that expired before {@code time}; returns their ids, earliest expiry first. */
    public List<TransactionId> dropExpired(BlockTime time) {
        List<TransactionId> dropped = new ArrayList<>();
        // A transaction may still execute at its expiry itself: ledger.md, Transactions
        while (!byExpiry.isEmpty() && time.isAfter(byExpiry.firstKey().expiry())) {
            TransactionId id = byExpiry.firstEntry().getValue();
            remove(id);
            dropped.add(id);
        }
        return dropped;
    }

    private void remove(TransactionId id) {
        Entry entry = entries.remove(id);
        if (entry == null) {
            return;
        }
        Transaction transaction = entry.transaction();
        long now = sequence++;
        if (!source(entry.from()).remove(entry, now)) {
            departed.remove(entry, now); // its peer has disconnected since
        }
        // A transaction may arrive after its peer has left. Then nothing else would remove the source.
        entry.from()
                .ifPresent(peer -> peers.computeIfPresent(peer, (same, left) -> left.entries.isEmpty() ? null : left));
        byExpiry.remove(Deadline.of(transaction));
        bytes -= transaction.size();
        accusations -= entry.accusation() ? 1 : 0;
        bySender.computeIfPresent(
                transaction.sender(), (sender, usage) -> usage.count() > 1 ? usage.minus(entry) : null);
    }

    /**
     * All transactions except those to skip, in the order in which blocks take them. The next one is always the oldest
     * of the source with the fewest operations so far; among equals, of the one that has waited longest for a turn.
     * The stream must not be used after the mempool has changed.
     */
    public Stream<Verified<Transaction>> inFairOrder(Predicate<Transaction> skip) {
        PriorityQueue<Turn> turns = new PriorityQueue<>();
        Stream.concat(Stream.of(clients, departed), peers.values().stream())
                .filter(source -> !source.entries.isEmpty())
                .forEach(source -> turns.add(new Turn(source)));
        return Stream.generate(() -> next(turns))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .filter(entry -> !skip.test(entry.transaction()))
                .map(Entry::verified);
    }

    private static Optional<Entry> next(PriorityQueue<Turn> turns) {
        return Optional.ofNullable(turns.poll()).map(turn -> {
            Entry entry = turn.take();
            if (turn.hasMore()) {
                turns.add(turn);
            }
            return entry;
        });
    }

    /** The position in one source while a block is filled. */
    private static final class Turn implements Comparable<Turn> {
        private final long servedAt;
        private final Iterator<Entry> rest;
        private Optional<Entry> next;
        private long operations;

        Turn(Source source) {
            this.servedAt = source.servedAt;
            this.rest = source.entries.values().iterator();
            this.next = Optional.of(rest.next());
        }

        Entry take() {
            Entry taken = next.orElseThrow();
            operations += taken.transaction().operations().size();
            next = rest.hasNext() ? Optional.of(rest.next()) : Optional.empty();
            return taken;
        }

        boolean hasMore() {
            return next.isPresent();
        }

        /**
         * A few transactions may take all the work of a block. By age alone, a few sources with a backlog would begin
         * every block, and no other would get a turn.
         */
        private long waitingSince() {
            return Math.max(servedAt, next.orElseThrow().number());
        }

        @Override
        public int compareTo(Turn other) {
            int byOperations = Long.compare(operations, other.operations);
            return byOperations != 0 ? byOperations : Long.compare(waitingSince(), other.waitingSince());
        }
    }

    /**
     * The oldest transactions that were added before the view {@code viewNumber}, up to the first that exceeds a limit.
     * They are sent to leaders again.
     */
    public List<Verified<Transaction>> pendingSinceBefore(long viewNumber, int maxCount, int maxBytes) {
        List<Verified<Transaction>> chosen = new ArrayList<>();
        long left = maxBytes;
        for (Entry entry : entries.values()) {
            if (entry.viewNumber() >= viewNumber) {
                continue;
            }
            left -= entry.transaction().size();
            if (chosen.size() >= maxCount || left < 0) {
                break;
            }
            chosen.add(entry.verified());
        }
        return chosen;
    }

    /** Number of peers for which something is kept. */
    int peers() {
        return peers.size();
    }

    /** Number of pending transactions. */
    public int count() {
        return entries.size();
    }

    /** Size of all pending transactions, in bytes. */
    public long bytes() {
        return bytes;
    }
}
