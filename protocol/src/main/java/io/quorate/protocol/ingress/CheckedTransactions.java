package io.quorate.protocol.ingress;

import io.quorate.protocol.types.TransactionId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Remembers which validly signed transactions were checked and are not final yet, so that a signer pays for each only
 * once. When the table is full, the member with the most entries loses its oldest. A shared order would let an attacker
 * evict another member's transactions, and then replay them at that member's cost. Thread-safe.
 */
final class CheckedTransactions {
    /** The table holds more transactions than a mempool does, so that pending ones are not normally evicted. */
    static final int CAPACITY = 16_384;

    /** What is known about a transaction. */
    enum State {
        NEW,
        ADMITTED,
        WITHHELD
    }

    private record Entry(String member, State state) {}

    private final Map<TransactionId, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Set<TransactionId>> byMember = new TreeMap<>();

    synchronized State get(TransactionId id) {
        Entry entry = entries.get(id);
        return entry == null ? State.NEW : entry.state();
    }

    /** @param member the signer's member */
    synchronized void put(TransactionId id, String member, State state) {
        remove(id);
        entries.put(id, new Entry(member, state));
        byMember.computeIfAbsent(member, first -> new LinkedHashSet<>()).add(id);
        if (entries.size() > CAPACITY) {
            Set<TransactionId> largest = byMember.values().stream()
                    .max(Comparator.comparingInt(Set::size))
                    .orElseThrow();
            remove(largest.iterator().next());
        }
    }

    synchronized void remove(TransactionId id) {
        Entry entry = entries.remove(id);
        if (entry != null) {
            byMember.computeIfPresent(entry.member(), (member, ids) -> {
                ids.remove(id);
                return ids.isEmpty() ? null : ids;
            });
        }
    }
}
