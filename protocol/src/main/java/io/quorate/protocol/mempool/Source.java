package io.quorate.protocol.mempool;

import io.quorate.crypto.signature.PublicKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The transactions that have one share of the mempool and of a block. Each key of a member has a queue of its own.
 * Guests' keys cost nothing, so they share one.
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
        private long servedAt;

        long size(Measure measure) {
            return measure.of(entries.size(), bytes);
        }
    }

    private final Map<Optional<PublicKey>, Queue> queues = new LinkedHashMap<>();
    private int count;
    private long bytes;
    /** The sequence number at which the oldest transaction of a queue last left the pool. */
    private long servedAt;

    private static Optional<PublicKey> keyOf(Entry entry) {
        return entry.isOfMember() ? Optional.of(entry.transaction().sender()) : Optional.empty();
    }

    void put(Entry entry) {
        Queue queue = queues.computeIfAbsent(keyOf(entry), key -> new Queue());
        queue.entries.put(entry.number(), entry);
        queue.bytes += entry.transaction().size();
        count++;
        bytes += entry.transaction().size();
    }

    /** False if the entry is not here. */
    boolean remove(Entry entry, long now) {
        Queue queue = queues.get(keyOf(entry));
        if (queue == null || queue.entries.remove(entry.number()) == null) {
            return false;
        }
        if (queue.entries.isEmpty() || queue.entries.firstKey() > entry.number()) {
            queue.servedAt = now;
            servedAt = now;
        }
        if (queue.entries.isEmpty()) {
            queues.remove(keyOf(entry));
        }
        queue.bytes -= entry.transaction().size();
        count--;
        bytes -= entry.transaction().size();
        return true;
    }

    int count() {
        return count;
    }

    long size(Measure measure) {
        return measure.of(count, bytes);
    }

    /** The newest transaction of the largest queue; empty if there is none. */
    Optional<Entry> toEvict(Measure measure) {
        return largest(measure).map(queue -> queue.entries.lastEntry().getValue());
    }

    /** What to evict here for a new entry: empty unless another queue would still be as large as the entry's own. */
    Optional<Entry> toEvictFor(Entry entry, Measure measure) {
        Queue own = queues.getOrDefault(keyOf(entry), new Queue());
        long wanted = own.size(measure) + measure.of(1, entry.transaction().size());
        return largest(measure)
                .filter(queue -> queue.size(measure) > wanted)
                .map(queue -> queue.entries.lastEntry().getValue());
    }

    private Optional<Queue> largest(Measure measure) {
        return queues.values().stream().max(Comparator.comparingLong(queue -> queue.size(measure)));
    }

    /** Adds all transactions to another source. */
    void addTo(Source other) {
        queues.values().forEach(queue -> queue.entries.values().forEach(other::put));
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

    /** The keys of a member that have at least so many transactions, with their number. */
    SortedMap<PublicKey, Integer> keysWith(int least) {
        SortedMap<PublicKey, Integer> found = new TreeMap<>();
        if (count >= least) {
            queues.forEach((key, queue) -> {
                if (key.isPresent() && queue.entries.size() >= least) {
                    found.put(key.get(), queue.entries.size());
                }
            });
        }
        return found;
    }
}
