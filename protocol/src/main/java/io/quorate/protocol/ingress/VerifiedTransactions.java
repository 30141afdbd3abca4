package io.quorate.protocol.ingress;

import io.quorate.protocol.types.Transaction;

/** A bounded cache of transactions with valid signatures, so that each signature is verified once. Thread-safe. */
public interface VerifiedTransactions {
    /** Returns whether a transaction with exactly these bytes is known to be valid. */
    boolean contains(Transaction transaction);

    /** Adds a transaction with a valid signature. */
    void add(Transaction transaction);

    /** A cache that keeps nothing. */
    VerifiedTransactions NONE = new VerifiedTransactions() {
        @Override
        public boolean contains(Transaction transaction) {
            return false;
        }

        @Override
        public void add(Transaction transaction) {}
    };
}
