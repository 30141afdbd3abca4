package io.quorate.protocol.scheduling;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The transactions that peers have delivered in the last seconds and that are not final, by name. A compact proposal overtakes their admission, and would
 * otherwise have them sent again (consensus.md, Compact proposals). They are not verified. When there is no room, the sender that
 * holds the most loses its oldest. Thread-safe.
 */
final class ReceivedTransactions {
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(2).toNanos();

    private final LongSupplier nanos;
    private final Capacity memory = new Capacity(Resource.RECEIVED_TRANSACTIONS.limit());

    /** The messages by their number, oldest first. */
    private final Map<Long, Batch> batches = new LinkedHashMap<>();

    private final Map<Hash, Copies> byName = new LinkedHashMap<>();
    private long nextNumber;

    private static final class Batch {

        private final List<Transaction> transactions;
        private final long arrivedAt;
        private final Lease lease;
        private int finalCount;

        Batch(List<Transaction> transactions, long arrivedAt, Lease lease) {

            this.transactions = transactions;
            this.arrivedAt = arrivedAt;
            this.lease = lease;
        }
    }

    /** The copies are counted, so that a sender cannot remove another's by losing its own. {@code first} is the number of a message. */
    private record Copies(Transaction transaction, long first, int count) {}

    ReceivedTransactions(LongSupplier nanos) {
        this.nanos = nanos;
    }

    void add(ResourceScope sender, Message.TransactionsMessage message) {
        // The hashes are computed outside the lock.
        message.transactions().forEach(Transaction::leafHash);
        synchronized (this) {
            dropOld();
            long number = nextNumber++;
            memory.reserve(sender, MessageFootprint.of(message), () -> remove(number))
                    .ifPresent(lease -> {
                        lease.mark(Lease.State.IDLE);
                        batches.put(number, new Batch(message.transactions(), nanos.getAsLong(), lease));
                        for (Transaction transaction : message.transactions()) {
                            byName.merge(
                                    transaction.leafHash(),
                                    new Copies(transaction, number, 1),
                                    (held, one) -> new Copies(held.transaction(), held.first(), held.count() + 1));
                        }
                    });
        }
    }

    /** Returns those of the named transactions that are here. */
    synchronized List<Transaction> find(List<Hash> names) {
        List<Transaction> found = new ArrayList<>();
        for (Hash name : names) {
            Copies copies = byName.get(name);
            if (copies != null) {
                found.add(copies.transaction());
            }
        }
        return found;
    }

    /** Forgets final transactions. The garbage collector would otherwise copy each of them several times. */
    synchronized void finalized(List<Transaction> transactions) {
        for (Transaction transaction : transactions) {
            Copies copies = byName.remove(transaction.leafHash());
            Batch batch = copies == null ? null : batches.get(copies.first());
            if (copies != null && batch != null && ++batch.finalCount == batch.transactions.size()) {
                batches.remove(copies.first());
                batch.lease.close();
            }
        }
    }

    synchronized void dropOld() {
        while (!batches.isEmpty()) {
            Map.Entry<Long, Batch> oldest = batches.entrySet().iterator().next();
            if (nanos.getAsLong() - oldest.getValue().arrivedAt <= MAX_AGE_NANOS) {
                return;
            }
            remove(oldest.getKey());
        }
    }

    private void remove(long number) {
        Batch batch = batches.remove(number);
        if (batch != null) {
            batch.lease.close();
            for (Transaction transaction : batch.transactions) {
                byName.computeIfPresent(
                        transaction.leafHash(),
                        (name, held) -> held.count() > 1
                                ? new Copies(held.transaction(), held.first(), held.count() - 1)
                                : null);
            }
        }
    }
}
