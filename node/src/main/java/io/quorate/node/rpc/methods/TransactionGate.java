package io.quorate.node.rpc.methods;

import io.quorate.node.rpc.RpcException;
import io.quorate.protocol.types.Transaction;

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
}
