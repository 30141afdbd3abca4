package io.quorate.protocol.gossip;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.mempool.Mempool;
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
import java.util.function.LongPredicate;

/**
 * The transactions that wait for one connection (network.md, Link budgets). Members take turns. Each begins with its
 * <i>backlog</i>, which is what was pending when the connection opened. The backlog is only a position in the mempool,
 * so a peer that keeps reconnecting causes no work for transactions that it is not sent.
 *
 * <p>A transaction waits once, and only while it is pending, so the mempool bounds the queue. Not thread-safe.
 */
final class TransactionQueue {
    private final Mempool mempool;

    /** The transactions with lower sequence numbers are the backlog. */
    private final long openedAt;

    /** The members whose transactions may wait, in the order of their turns. */
    private final Map<String, Waiting> members = new LinkedHashMap<>();

    /** For each key, the sequence number up to which all its transactions have been queued. */
    private final Map<PublicKey, Cursor> cursors = new TreeMap<>();

    private record Cursor(long number, TransactionId id) {}

    private final class Waiting {
        private final String member;
        private final Set<TransactionId> added = new LinkedHashSet<>();
        private long backlogFrom;

        Waiting(String member, long backlogFrom) {
            this.member = member;
            this.backlogFrom = backlogFrom;
        }

        boolean isInBacklog(Entry entry) {
            return backlogFrom <= entry.number() && entry.number() < openedAt;
        }

        Optional<Entry> first() {
            if (backlogFrom < openedAt) {
                Optional<Entry> oldest = mempool.oldestOf(member, backlogFrom).filter(this::isInBacklog);
                if (oldest.isPresent()) {
                    return oldest;
                }
                backlogFrom = openedAt;
            }
            for (Iterator<TransactionId> ids = added.iterator(); ids.hasNext(); ids.remove()) {
                Optional<Entry> pending = mempool.entry(ids.next());
                if (pending.isPresent()) {
                    return pending;
                }
            }
            return Optional.empty();
        }

        void remove(Entry first) {
            if (isInBacklog(first)) {
                backlogFrom = first.number() + 1;
            }
            added.remove(first.transaction().id());
        }
    }

    TransactionQueue(Mempool mempool) {
        this.mempool = mempool;
        this.openedAt = mempool.nextNumber();
        mempool.members().forEach(member -> members.put(member, new Waiting(member, 0)));
    }

    /** Queues a transaction, even if it was sent before. */
    void add(Entry entry) {
        members.computeIfAbsent(entry.share().member(), member -> new Waiting(member, openedAt))
                .added
                .add(entry.transaction().id());
    }

    /** Queues a transaction and the older ones of its key, except those that an earlier call or the backlog covers. */
    void addUpTo(Entry last, LongPredicate wasQueued) {
        Transaction transaction = last.transaction();
        Cursor cursor = cursors.get(transaction.sender());
        long from = cursor == null ? openedAt : cursor.number() + 1;
        if (from <= last.number()) {
            for (Entry entry : mempool.ofSameKey(from, last)) {
                if (!wasQueued.test(entry.number())) {
                    add(entry);
                }
            }
            cursors.put(transaction.sender(), new Cursor(last.number(), transaction.id()));
        }
    }

    /** Removes as many transactions as one message holds. There are none if all have left the mempool. */
    List<Transaction> nextBatch() {
        List<Transaction> batch = new ArrayList<>();
        long bytes = 0;
        while (!members.isEmpty() && batch.size() < Limits.MAX_FORWARDED) {
            Waiting turn = members.values().iterator().next();
            Optional<Entry> next = turn.first();
            if (next.isPresent()) {
                bytes += next.get().transaction().size();
                if (!batch.isEmpty() && bytes > Limits.MAX_FORWARDED_BYTES) {
                    break;
                }
                batch.add(next.get().transaction());
                turn.remove(next.get());
            }
            members.remove(turn.member);
            if (next.isPresent()) {
                members.put(turn.member, turn);
            }
        }
        return batch;
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /** Forgets the transactions that have left the mempool. */
    void dropSettled() {
        members.values().forEach(waiting -> waiting.added.removeIf(id -> !mempool.contains(id)));
        cursors.values().removeIf(cursor -> !mempool.contains(cursor.id()));
    }
}
