package io.quorate.protocol.mempool;

import io.quorate.crypto.signature.PublicKey;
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

/**
 * The transactions that have one share of the mempool and of a block. They belong to one member, and each
 * of its keys has a queue of its own.
 */
final class Source {
    /** What the mempool is short of. */
    enum Measure {
        COUNT,
        BYTES;

        long of(long count, long bytes) {
            return this == COUNT ? count : bytes;
        }
    }

    /** Transactions by sequence number, oldest first. */
    private static final class Queue {
        private final NavigableMap<Long, Entry> entries = new TreeMap<>();
        private long bytes;

        /** The weight of the transactions that are not set aside. */
        private int weight;

        /** What each of the others adds to the next field. */
        private final Map<Long, Integer> setAside = new TreeMap<>();

        private int weightSetAside;
        private long servedAt;

        long size(Measure measure) {
            return measure.of(entries.size(), bytes);
        }
    }

    private final Map<PublicKey, Queue> queues = new LinkedHashMap<>();
    private int count;
    private long bytes;
    private int weight;
    private long cost;
    /** The sequence number at which the oldest transaction of a queue last left the pool. */
    private long servedAt;

    /** The sequence number of the transaction that was last found to be the oldest. */
    private long oldestNumber = -1;

    private long advancedIn = -1;

    void put(Entry entry) {
        Queue queue = queues.computeIfAbsent(entry.transaction().sender(), key -> new Queue());
        queue.entries.put(entry.number(), entry);
        queue.bytes += entry.transaction().size();
        int added = Backlog.weight(entry.transaction());
        queue.weight += added;
        weight += added;
        cost += entry.cost();
        count++;
        bytes += entry.transaction().size();
    }

    /** Removes an entry, which must be here. {@code now} is the current sequence number of the pool. */
    void remove(Entry entry, long now) {
        Queue queue = Objects.requireNonNull(queues.get(entry.transaction().sender()));
        weigh(entry, Mempool.Counts.FOR_ALL);
        queue.entries.remove(entry.number());
        if (queue.entries.isEmpty() || queue.entries.firstKey() > entry.number()) {
            queue.servedAt = now;
            servedAt = now;
        }
        if (queue.entries.isEmpty()) {
            queues.remove(entry.transaction().sender());
        }
        queue.bytes -= entry.transaction().size();
        int removed = Backlog.weight(entry.transaction());
        queue.weight -= removed;
        weight -= removed;
        cost -= entry.cost();
        count--;
        bytes -= entry.transaction().size();
    }

    /** See {@link Mempool#weigh}. The entry must be here. */
    void weigh(Entry entry, Mempool.Counts counts) {
        Queue queue = Objects.requireNonNull(queues.get(entry.transaction().sender()));
        int ofEntry = Backlog.weight(entry.transaction());
        int forKey = counts == Mempool.Counts.FOR_ITS_KEY ? ofEntry : 0;
        Integer before = counts == Mempool.Counts.FOR_ALL
                ? queue.setAside.remove(entry.number())
                : queue.setAside.put(entry.number(), forKey);
        queue.weightSetAside += forKey - (before == null ? 0 : before);
        int sign = (counts == Mempool.Counts.FOR_ALL ? 0 : 1) - (before == null ? 0 : 1);
        cost -= sign * entry.cost();
        queue.weight -= sign * ofEntry;
        weight -= sign * ofEntry;
    }

    int count() {
        return count;
    }

    /** Notes which transaction is the oldest when a view begins. */
    void onView(long viewNumber) {
        Entry oldest = queues.values().stream()
                .map(queue -> queue.entries.firstEntry().getValue())
                .min(Comparator.comparingLong(Entry::number))
                .orElseThrow();
        if (oldest.number() != oldestNumber) {
            advancedIn = oldestNumber < 0 ? -1 : viewNumber - 1;
            oldestNumber = oldest.number();
        }
    }

    /** Returns the view in which the oldest transaction last left, or -1. */
    long advancedIn() {
        return advancedIn;
    }

    /** The transactions of a key whose sequence numbers lie in a range, both ends included. */
    Collection<Entry> ofKey(PublicKey key, long from, long to) {
        Queue queue = queues.get(key);
        return queue == null
                ? List.of()
                : queue.entries.subMap(from, true, to, true).values();
    }

    long size(Measure measure) {
        return measure.of(count(), bytes);
    }

    /** The newest transaction of the largest queue; empty if there is none. */
    Optional<Entry> toEvict(Measure measure) {
        return largest(measure).map(queue -> queue.entries.lastEntry().getValue());
    }

    /** What to evict here for a new entry: empty unless another queue would still be as large as the entry's own. */
    Optional<Entry> toEvictFor(Entry entry, Measure measure) {
        Queue own = queues.getOrDefault(entry.transaction().sender(), new Queue());
        long wanted = own.size(measure) + measure.of(1, entry.transaction().size());
        return largest(measure)
                .filter(queue -> queue.size(measure) > wanted)
                .map(queue -> queue.entries.lastEntry().getValue());
    }

    private Optional<Queue> largest(Measure measure) {
        return queues.values().stream().max(Comparator.comparingLong(queue -> queue.size(measure)));
    }

    /** Adds this source as one sequence, in which its queues take turns. */
    void addTo(Turns turns) {
        Turns keys = new Turns();
        queues.values().forEach(queue -> keys.add(queue.entries.values().iterator(), queue.servedAt));
        turns.add(keys, servedAt);
    }

    /** The transactions of each queue, oldest first. */
    Collection<Collection<Entry>> queues() {
        return queues.values().stream().map(queue -> queue.entries.values()).toList();
    }

    /** What it adds to the {@link Backlog}. */
    Backlog.Member backlog() {
        SortedMap<PublicKey, Integer> busyKeys = new TreeMap<>();
        SortedMap<PublicKey, Integer> setAside = new TreeMap<>();
        queues.forEach((key, queue) -> {
            if (queue.weight >= Backlog.BUSY) {
                busyKeys.put(key, queue.weight);
            }
            if (queue.weightSetAside >= Backlog.BUSY) {
                setAside.put(key, queue.weightSetAside);
            }
        });
        return new Backlog.Member(weight, cost, busyKeys, setAside);
    }
}
