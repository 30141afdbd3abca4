package io.quorate.node.rpc.methods;

import io.quorate.node.rpc.RpcException;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;

/** Keeps the node from disclosing transactions too early. Implementations are thread-safe. */
public interface TransactionGate {

    /**
     * Checks a transaction signed by a client before the node gossips it.
     *
     * @throws RpcException if it must not be published yet
     */
    void check(Transaction transaction) throws RpcException;

    /**
     * Whether the calls of a failed transaction may be shown yet. A faulty leader can put into a block what {@link
     * #check} refuses.
     */
    boolean mayShow(Transaction failed);

    /** Whether one of the gates keeps the calls of a final transaction from being shown. */
    static boolean withholds(List<TransactionGate> gates, Transaction transaction, TransactionResult result) {
        return result instanceof TransactionResult.Failed
                && !gates.stream().allMatch(gate -> gate.mayShow(transaction));
    }
}
