package io.quorate.node.rpc.methods;

import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcException;
import io.quorate.protocol.types.Transaction;
import java.util.List;

/** What modules add to the general RPC methods. Implementations are thread-safe. */
public interface TransactionGate {
    /** Returns objects whose methods are annotated with {@code RpcFunction}. */
    List<Object> methods(StateReads reads, SignedCalls calls, RpcConfig config);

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
