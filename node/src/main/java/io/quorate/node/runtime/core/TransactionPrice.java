package io.quorate.node.runtime.core;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.Transaction;

/** What a transaction costs of {@link Resource#TRANSACTION_BYTES}. */
public final class TransactionPrice {
    /** Bytes added for each operation, for the time of its execution. */
    private static final long OPERATION_BYTES = 128;

    /** Bytes added for evidence. A block takes only a few accusations; at this price they cause one block a second. */
    private static final long ACCUSATION_BYTES = (128 << 10) / Application.MAX_ACCUSATIONS;

    private TransactionPrice() {}

    public static long of(Transaction transaction) {
        return transaction.size()
                + OPERATION_BYTES * transaction.operations().size()
                + (SubmitEvidence.isAloneIn(transaction) ? ACCUSATION_BYTES : 0);
    }
}
