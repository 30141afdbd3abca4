package io.quorate.sdk;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.client.About;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** A transaction whose calls and outcome a receipt has proven. */
record Execution(Height height, List<byte[]> operations, TransactionResult result) {
    /** Proves the outcome of a transaction that this client has signed. */
    static Execution ofOwn(ChainAccess chain, Transaction transaction)
            throws RpcErrorException, IOException, InterruptedException {
        Outcome.Proven proven = chain.reader().proveTransaction(new About.OfTransaction(transaction.id()));
        return new Execution(
                proven.under().height(), transaction.operations(), ((Receipt.Execution) proven.claim()).result());
    }

    /** Proves what a transaction that a node has signed contains, and its outcome. */
    static Execution ofNode(ChainAccess chain, TransactionId id)
            throws RpcErrorException, IOException, InterruptedException {
        Outcome.Proven proven = chain.reader().proveTransaction(new About.WithContent(new About.OfTransaction(id)));
        Receipt.Execution claim = (Receipt.Execution) proven.claim();
        return new Execution(
                proven.under().height(), claim.content().orElseThrow().operations(), claim.result());
    }

    /**
     * The result of one of the transaction's operations.
     *
     * @throws UnprovenException if the transaction lacks it, or has failed at another one
     * @throws QuorateException if it has failed
     */
    byte[] resultOf(Operation operation, ChainAccess chain) throws UnprovenException {
        byte[] encoded = operation.encode();
        for (int at = 0; at < operations.size(); at++) {
            if (Arrays.equals(operations.get(at), encoded)) {
                if (result instanceof TransactionResult.Ok done) {
                    return done.results().get(at);
                }
                if (result instanceof TransactionResult.Failed failed && failed.operation() == at) {
                    throw rejection(failed, chain);
                }
            }
        }
        throw new UnprovenException("the transaction that the node names is not that of this call");
    }

    static QuorateException rejection(TransactionResult.Failed failed, ChainAccess chain) {
        return new QuorateException(
                FailureFacts.ofRule(
                        failed.code(),
                        GenesisFormat.schemas(chain.genesis()).message(failed),
                        chain.client().connection().url()),
                false,
                null);
    }

    static LogV3Proto.Result ofAppend(byte[] result) {
        return Result.decode(LogModuleV3.SCHEMA.result(), result);
    }
}
