package io.quorate.node.runtime.clients;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.mempool.Backlog;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.HashMap;
import java.util.Map;

/**
 * The verified transactions of clients that wait for the replica's thread. If that thread is the bottleneck, as on a validator that is a
 * quorum alone, the whole backlog is here and the mempool is empty. Thread-safe.
 */
final class QueuedTransactions {
    private final Map<TransactionId, Transaction> byId = new HashMap<>();
    private final Map<PublicKey, Integer> weights = new HashMap<>();
    private int total;

    synchronized void add(Transaction transaction) {
        if (byId.putIfAbsent(transaction.id(), transaction) == null) {
            change(transaction.sender(), Backlog.weight(transaction));
        }
    }

    /** Does nothing for a transaction that is not queued. */
    synchronized void remove(TransactionId id) {
        Transaction transaction = byId.remove(id);
        if (transaction != null) {
            change(transaction.sender(), -Backlog.weight(transaction));
        }
    }

    private void change(PublicKey key, int weight) {
        total += weight;
        weights.merge(key, weight, (before, more) -> before + more == 0 ? null : before + more);
    }

    /** Returns the weight that counts against a new transaction. No other key counts for more than its own, so a flood keeps no light key out. */
    synchronized int aheadOf(PublicKey sender) {
        return (int) Math.min(total, (weights.getOrDefault(sender, 0) + 1L) * weights.size());
    }
}
