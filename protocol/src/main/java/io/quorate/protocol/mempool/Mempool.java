package io.quorate.protocol.mempool;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.mempool.Source.Measure;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Holds pending transactions, grouped by source. See consensus.md, Mempool.
 *
 * <p>A member is one source, whichever of its keys signed a transaction and whichever peer relayed it. Its lane is a
 * second one, with limits of its own.
 *
 * <p>Blocks take transactions from each source in turn. When the pool is full, the newest transaction of the largest
 * source is evicted; its origin may send it again. Not thread-safe.
 */
public final class Mempool {
    /**
     * Maximum number of transactions with evidence outside the lanes, such as those of instance keys. Blocks take only
     * a few of them, so without this limit they would accumulate and fill the pool.
     */
    public static final int MAX_EVIDENCE = 16 * Application.MAX_EVIDENCE_PER_BLOCK;

    /** Maximum number of transactions with evidence that one key has outside its lane: as many as a block takes. */
    public static final int MAX_EVIDENCE_PER_SENDER = Application.MAX_EVIDENCE_PER_BLOCK;

    /** Maximum number of transactions in a member's lane. */
    public static final int LANE_TRANSACTIONS = 32;

    /** A lane of this size takes no further transaction. The last one may exceed it, as evidence can be longer. */
    public static final int LANE_BYTES = 512 * 1024;

    static final int KEYS_PER_CHECK = 256;

    private final MempoolConfig config;
    private final Predicate<Transaction> hasEvidence;
    private final Map<TransactionId, Entry> entries = new LinkedHashMap<>();
    private final Map<Hash, Transaction> byName = new LinkedHashMap<>();
    private final NavigableMap<String, Source> members = new TreeMap<>();
    private final NavigableMap<String, Source> lanes = new TreeMap<>();
    private final NavigableMap<PublicKey, Usage> bySender = new TreeMap<>();
    private final NavigableMap<Deadline, TransactionId> byExpiry = new TreeMap<>();
    /** All transactions outside lanes; {@link #bySender} counts the same ones. */
    private Usage used = Usage.NONE;

    private long bytes;
    private long sequence;
    private int keysChecked;

    /**
     * Creates an empty mempool.
     *
     * @param hasEvidence whether a transaction holds evidence
     */
    public Mempool(MempoolConfig config, Predicate<Transaction> hasEvidence) {
        this.config = config;
        this.hasEvidence = hasEvidence;
    }

    /** The number and size of pending transactions. */
    private record Usage(int count, long bytes, int evidenceCount) {
        static final Usage NONE = new Usage(0, 0, 0);

        Usage plus(Entry entry) {
            return new Usage(
                    count + 1, bytes + entry.transaction().size(), evidenceCount + (entry.isEvidence() ? 1 : 0));
        }

        Usage minus(Entry entry) {
            return new Usage(
                    count - 1, bytes - entry.transaction().size(), evidenceCount - (entry.isEvidence() ? 1 : 0));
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
     * Adds a transaction, if there is room. The caller must have asked the application whether it refuses it.
     *
     * @param share whose share it counts against
     * @param viewNumber the number of the current view, for {@link #pendingSinceBefore}
     */
    public Admission add(Verified<Transaction> verified, Share share, long viewNumber) {
        Transaction transaction = verified.value();
        if (entries.containsKey(transaction.id())) {
            return new Admission.Known();
        }
        Entry entry = new Entry(
                verified,
                share,
                viewNumber,
                hasEvidence.test(transaction),
                sequence++,
                new PendingTransaction(transaction, share.member()));
        Optional<Admission.Rejected> refused = entry.isInLane()
                ? overHalfOfLane(entry).or(() -> makeRoomInLane(entry))
                : overQuota(entry).or(() -> makeRoom(entry));
        if (refused.isPresent()) {
            return refused.get();
        }
        entries.put(transaction.id(), entry);
        byName.put(transaction.leafHash(), transaction);
        sourcesLike(entry)
                .computeIfAbsent(share.member(), first -> new Source())
                .put(entry);
        if (!entry.isInLane()) {
            used = used.plus(entry);
            bySender.put(transaction.sender(), usageWith(entry));
        }
        byExpiry.put(Deadline.of(transaction), transaction.id());
        bytes += transaction.size();
        return new Admission.Added();
    }

    private Usage usageWith(Entry entry) {
        return bySender.getOrDefault(entry.transaction().sender(), Usage.NONE).plus(entry);
    }

    private Optional<Admission.Rejected> overQuota(Entry entry) {
        Usage usage = usageWith(entry);
        if (usage.count() > config.senderTransactions() || usage.bytes() > config.senderBytes()) {
            return rejected(
                    RejectionCode.TOO_MANY_PENDING,
                    "with this one the sender would have " + usage.count() + " transactions of " + usage.bytes()
                            + " bytes pending, its quota is " + config.senderTransactions() + " of "
                            + config.senderBytes());
        }
        if (usage.evidenceCount() > MAX_EVIDENCE_PER_SENDER) {
            return rejected(
                    RejectionCode.TOO_MANY_PENDING,
                    "the sender has " + MAX_EVIDENCE_PER_SENDER
                            + " transactions with evidence pending, which is its quota");
        }
        if (entry.isEvidence() && used.evidenceCount() >= MAX_EVIDENCE) {
            return rejected(
                    RejectionCode.MEMPOOL_FULL,
                    used.evidenceCount() + " transactions with evidence are pending: the mempool is full");
        }
        return Optional.empty();
    }

    private static Optional<Admission.Rejected> rejected(RejectionCode code, String reason) {
        return Optional.of(new Admission.Rejected(new Rejection(code, reason + "; retry later")));
    }

    private NavigableMap<String, Source> sourcesLike(Entry entry) {
        return entry.isInLane() ? lanes : members;
    }

    /** The source of an entry; a new empty one if nothing of it is pending. */
    private Source source(Entry entry) {
        return Objects.requireNonNullElseGet(
                sourcesLike(entry).get(entry.share().member()), Source::new);
    }

    /** Evicts transactions of larger sources, or else of the member's larger keys, until the entry fits. */
    private Optional<Admission.Rejected> makeRoom(Entry entry) {
        Source own = source(entry);
        int size = entry.transaction().size();
        while (used.count() >= config.transactions() || used.bytes() + size > config.bytes()) {
            Measure measure = used.bytes() + size > config.bytes() ? Measure.BYTES : Measure.COUNT;
            Optional<Entry> evicted = members.values().stream()
                    .max(Comparator.comparingLong(source -> source.size(measure)))
                    .filter(largest -> largest.size(measure) > own.size(measure) + measure.of(1, size))
                    .flatMap(largest -> largest.toEvict(measure))
                    .or(() -> own.toEvictFor(entry, measure));
            if (evicted.isEmpty()) {
                return rejected(
                        RejectionCode.MEMPOOL_FULL,
                        entries.size() + " transactions of " + bytes + " bytes are pending: the mempool is full");
            }
            remove(evicted.get().transaction().id());
        }
        return Optional.empty();
    }

    /** Anybody may ask a node to relay prepaid calls, so they must leave room for governance. */
    private Optional<Admission.Rejected> overHalfOfLane(Entry entry) {
        if (!entry.isPrepaid()) {
            return Optional.empty();
        }
        List<Entry> prepaid = source(entry).queues().stream()
                .flatMap(Collection::stream)
                .filter(Entry::isPrepaid)
                .toList();
        long size = entry.transaction().size()
                + prepaid.stream()
                        .mapToLong(other -> other.transaction().size())
                        .sum();
        if (prepaid.size() < LANE_TRANSACTIONS / 2 && size <= LANE_BYTES / 2) {
            return Optional.empty();
        }
        return rejected(
                RejectionCode.TOO_MANY_PENDING,
                "member " + entry.share().member() + " has " + prepaid.size()
                        + " prepaid calls pending, which may take only half of its lane");
    }

    /** A stolen key must not keep its own revocation out of the lane. */
    private Optional<Admission.Rejected> makeRoomInLane(Entry entry) {
        Source lane = source(entry);
        while (lane.count() >= LANE_TRANSACTIONS || lane.size(Measure.BYTES) >= LANE_BYTES) {
            Optional<Entry> evicted =
                    lane.toEvictFor(entry, lane.count() >= LANE_TRANSACTIONS ? Measure.COUNT : Measure.BYTES);
            if (evicted.isEmpty()) {
                return rejected(
                        RejectionCode.TOO_MANY_PENDING,
                        "member " + entry.share().member() + " has " + lane.count()
                                + " owner requests, revocations, prepaid calls or evidence pending, and its lane is full");
            }
            remove(evicted.get().transaction().id());
        }
        return Optional.empty();
    }

    /** Whose {@link #backlog} a pending transaction lengthens. */
    public enum Counts {
        FOR_ALL,
        /** It may well never get into a block, and is <i>set aside</i>. */
        FOR_ITS_KEY,
        /** It waits for an earlier transaction of its series, which it must not keep out. */
        FOR_NONE
    }

    public void weigh(Entry entry, Counts counts) {
        source(entry).weigh(entry, counts);
    }

    /** How much each member has pending. */
    public Backlog backlog() {
        SortedMap<String, Backlog.Member> ofMembers = new TreeMap<>();
        members.forEach((name, source) -> ofMembers.put(name, source.backlog()));
        return Backlog.of(ofMembers);
    }

    /**
     * Removes the transactions of keys that may no longer send them. To keep this cheap, each call takes the next
     * {@link #KEYS_PER_CHECK} keys, and tests a key's later transactions only if its oldest is refused.
     */
    public void dropRefused(Predicate<Transaction> isRefused) {
        List<Collection<Entry>> keys = Stream.concat(members.values().stream(), lanes.values().stream())
                .flatMap(source -> source.queues().stream())
                .toList();
        int first = keysChecked < keys.size() ? keysChecked : 0;
        keysChecked = first + KEYS_PER_CHECK;
        remove(keys.stream()
                .skip(first)
                .limit(KEYS_PER_CHECK)
                .filter(queue -> isRefused.test(queue.iterator().next().transaction()))
                .flatMap(Collection::stream)
                .map(Entry::transaction)
                .filter(isRefused)
                .map(Transaction::id)
                .toList());
    }

    /** Whether a transaction is pending. */
    public boolean contains(TransactionId id) {
        return entries.containsKey(id);
    }

    /** The pending transaction with this id. */
    public Optional<Verified<Transaction>> get(TransactionId id) {
        return Optional.ofNullable(entries.get(id)).map(Entry::verified);
    }

    /** The pending transaction with this {@linkplain Transaction#leafHash name}. */
    public Optional<Transaction> named(Hash name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The entry of a pending transaction. */
    public Optional<Entry> entry(TransactionId id) {
        return Optional.ofNullable(entries.get(id));
    }

    /** All pending transactions, oldest first. The caller must not change the collection. */
    public Collection<Entry> entries() {
        return entries.values();
    }

    /** A sequence number above those of all pending transactions, and not above that of any later one. */
    public long nextNumber() {
        return sequence;
    }

    /** The transactions with the sender of {@code last}, from a sequence number up to {@code last}, oldest first. */
    public List<Entry> ofSameKey(long from, Entry last) {
        return sourcesOf(last.share().member())
                .flatMap(source -> source.ofKey(last.transaction().sender(), from, last.number()).stream())
                .sorted(Comparator.comparingLong(Entry::number))
                .toList();
    }

    private Stream<Source> sourcesOf(String member) {
        return Stream.concat(Stream.ofNullable(members.get(member)), Stream.ofNullable(lanes.get(member)));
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
        entry.pending().withdraw();
        byName.remove(transaction.leafHash());
        source(entry).remove(entry, sequence++);
        sourcesLike(entry).computeIfPresent(entry.share().member(), (member, left) -> left.count() == 0 ? null : left);
        byExpiry.remove(Deadline.of(transaction));
        bytes -= transaction.size();
        if (!entry.isInLane()) {
            used = used.minus(entry);
            bySender.computeIfPresent(
                    transaction.sender(), (sender, usage) -> usage.count() > 1 ? usage.minus(entry) : null);
        }
    }

    /**
     * Offers the transactions in the order in which blocks take them ({@link Turns}).
     *
     * @param taker returns false to be offered no more of that transaction's source; it must not change the mempool
     */
    public void offerInTurns(Predicate<Transaction> taker) {
        Turns turns = new Turns();
        Stream.concat(members.values().stream(), lanes.values().stream()).forEach(source -> source.addTo(turns));
        turns.offerTo(entry -> taker.test(entry.transaction()));
    }

    /** Call this when a view begins. */
    public void onView(long viewNumber) {
        members.values().forEach(source -> source.onView(viewNumber));
        lanes.values().forEach(source -> source.onView(viewNumber));
    }

    /**
     * The transactions that were added before the view {@code viewNumber}, in turns, up to the first that exceeds a limit. They are sent
     * to leaders again. A source whose oldest transaction has left since then has none, because it only waits for room in the blocks.
     */
    public List<Verified<Transaction>> pendingSinceBefore(long viewNumber, int maxCount, int maxBytes) {
        // Nearly always even the oldest is recent.
        if (entries.isEmpty() || entries.values().iterator().next().viewNumber() >= viewNumber) {
            return List.of();
        }
        Turns turns = new Turns();
        Stream.concat(members.values().stream(), lanes.values().stream())
                .filter(source -> source.advancedIn() < viewNumber)
                .forEach(source -> source.addTo(turns));
        List<Verified<Transaction>> chosen = new ArrayList<>();
        long left = maxBytes;
        while (turns.hasNext()) {
            Entry entry = turns.next();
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

    /** Number of pending transactions. */
    public int count() {
        return entries.size();
    }

    /** Size of all pending transactions, in bytes. */
    public long bytes() {
        return bytes;
    }

    /** Returns the oldest transactions, in the order of their arrival. */
    public List<Transaction> oldest(int limit) {
        // This table reaches them without their entries.
        return byName.values().stream().limit(limit).toList();
    }

    /** Returns the pending transactions, oldest first. The pool must not change while the stream is used. */
    public Stream<Transaction> transactions() {
        return entries.values().stream().map(Entry::transaction);
    }
}
