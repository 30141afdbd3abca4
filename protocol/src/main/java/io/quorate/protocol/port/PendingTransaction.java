package io.quorate.protocol.port;

import io.quorate.protocol.types.Transaction;
import java.util.Optional;

/**
 * A reference to a transaction in the mempool. Send queues hold these instead of copies, so a transaction that leaves the
 * mempool is not sent and takes no memory there. Instances are compared by identity. Thread-safe.
 */
public final class PendingTransaction {
    private final String member;
    private final int size;
    private volatile Optional<Transaction> transaction;

    /** @param member the member whose key has signed the transaction */
    public PendingTransaction(Transaction transaction, String member) {
        this.member = member;
        this.size = transaction.size();
        this.transaction = Optional.of(transaction);
    }

    public String member() {
        return member;
    }

    /** Returns the length of the transaction, in bytes. */
    public int size() {
        return size;
    }

    /** Returns the transaction, unless it has left the mempool. */
    public Optional<Transaction> transaction() {
        return transaction;
    }

    /** Notes that the transaction has left the mempool. */
    public void withdraw() {
        transaction = Optional.empty();
    }
}
