package io.quorate.chain;

import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.work.Price;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.List;

/**
 * Executes one transaction in a scope. All operations are decoded before the first is applied, so a malformed one is
 * reported even if an earlier one would fail, too. The first failure ends the transaction.
 */
final class TransactionExecutor {
    /** Maximum total length of a transaction's results. With their framing they must fit into a receipt. */
    private static final int MAX_RESULT_BYTES = 1_000_000;

    private final Router router;
    private final ExecutionScope scope;
    private final Transaction transaction;

    /** The index of the operation that is being decoded or applied. */
    private int current;

    TransactionExecutor(Router router, ExecutionScope scope, Transaction transaction) {
        this.router = router;
        this.scope = scope;
        this.transaction = transaction;
    }

    /** After a failure the scope's work counts, but its changes and events must be discarded. */
    TransactionResult execute(BlockContext block, Sender sender) {
        try {
            try {
                scope.meter().charge(Price.TRANSACTION);
                // The block is valid by its parent's state, but an earlier transaction may have revoked the key.
                SenderRights.denial(sender, transaction).ifPresent(denial -> {
                    throw denial;
                });
                return apply(decode(), block, sender.active().orElseThrow());
            } catch (RejectedException e) {
                scope.meter().charge(Price.BYTE_WRITTEN, e.failure().encodeDetails().length);
                return failed(e.failure());
            }
        } catch (WorkMeter.ExhaustedException e) {
            return failed(ChainFailures.WORK_LIMIT_EXCEEDED.with(Chain.MAX_TRANSACTION_WORK));
        }
    }

    private List<Router.Call> decode() {
        List<byte[]> operations = transaction.operations();
        List<Router.Call> calls = new ArrayList<>(operations.size());
        for (current = 0; current < operations.size(); current++) {
            byte[] operation = operations.get(current);
            scope.meter().charge(Price.OPERATION);
            scope.meter().charge(Price.BYTE_READ, operation.length);
            try {
                calls.add(router.decode(Operation.envelope(operation), operations.size() == 1, scope.meter()));
            } catch (IllegalArgumentException e) {
                throw ChainFailures.MALFORMED_OPERATION.reject();
            }
        }
        return calls;
    }

    private TransactionResult apply(List<Router.Call> calls, BlockContext block, Sender.Active sender) {
        List<byte[]> results = new ArrayList<>(calls.size());
        int bytes = 0;
        for (current = 0; current < calls.size(); current++) {
            byte[] result = calls.get(current).execute(scope, block, transaction, sender);
            scope.meter().charge(Price.BYTE_WRITTEN, result.length);
            bytes += result.length;
            if (bytes > MAX_RESULT_BYTES) {
                throw ChainFailures.RESULTS_TOO_LONG.reject(MAX_RESULT_BYTES);
            }
            results.add(result);
        }
        return new TransactionResult.Ok(transaction.id(), results);
    }

    private TransactionResult failed(Failure failure) {
        return failure.toResult(
                transaction.id(),
                current,
                transaction.operations().isEmpty()
                        ? ""
                        : router.moduleOf(transaction.operations().get(current)));
    }
}
