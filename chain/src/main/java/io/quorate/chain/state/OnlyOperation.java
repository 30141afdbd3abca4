package io.quorate.chain.state;

import io.quorate.chain.module.Operation;
import io.quorate.protocol.types.Transaction;

/** Finds out which module the only operation of a transaction calls. This is asked several times for each transaction. */
public final class OnlyOperation {
    private OnlyOperation() {}

    /** Returns whether a transaction has one operation, which names this module. The rest may be malformed. */
    public static boolean isFor(String module, Transaction transaction) {
        // A tag and a length precede the name.
        return Operation.isFor(module, transaction.startOfOnlyOperation(2 + module.length()));
    }
}
