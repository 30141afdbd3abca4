package io.quorate.node.runtime.core;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.Transaction;

/** What a transaction costs of {@link Resource#TRANSACTION_BYTES}. */
public final class TransactionPrice {
    /** Bytes added for each operation, for the time of its execution. */
    private static final long OPERATION_BYTES = 128;

    /** Bytes added for evidence. A block takes only a few such transactions; at this price they fill one a second. */
    private static final long EVIDENCE_BYTES = (128 << 10) / Application.MAX_EVIDENCE_PER_BLOCK;

    private TransactionPrice() {}

    public static long of(Transaction transaction) {
        return transaction.size()
                + OPERATION_BYTES * transaction.operations().size()
                + (SubmitEvidence.isAloneIn(transaction) ? EVIDENCE_BYTES : 0);
    }
}
