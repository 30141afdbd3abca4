package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;

/** The result of a transaction in RPC responses. */
public record ResultJson(
        @Doc("whether it succeeded") boolean ok,

        @Doc("if it succeeded: the encoded result of each operation, in order")
        @Values(min = 0, max = Transaction.MAX_OPERATIONS)
        Optional<List<Bytes>> results,

        @Doc("if it failed: index of the failed operation, from 0")
        @Values(min = 0, max = Transaction.MAX_OPERATIONS - 1)
        Optional<Integer> operation,

        @Doc("the module of that operation; empty if the chain has no such module")
        Optional<String> module,

        @Doc("the failure code") Optional<String> code,

        @Doc("the variant of the code and its values, encoded")
        Optional<Bytes> details) {
    public static ResultJson of(TransactionResult result) {
        if (result instanceof TransactionResult.Failed failed) {
            return new ResultJson(
                    false,
                    Optional.empty(),
                    Optional.of(failed.operation()),
                    Optional.of(failed.module()),
                    Optional.of(failed.code()),
                    Optional.of(Bytes.of(failed.details())));
        }
        List<Bytes> results = ((TransactionResult.Ok) result)
                .results().stream().map(Bytes::of).toList();
        return new ResultJson(
                true, Optional.of(results), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * The result of the transaction with this id.
     *
     * @throws IllegalArgumentException if a member is missing
     */
    public TransactionResult toResult(TransactionId id) {
        return ok
                ? new TransactionResult.Ok(
                        id, required(results).stream().map(Bytes::toBytes).toList())
                : new TransactionResult.Failed(
                        id,
                        required(operation),
                        required(module),
                        required(code),
                        required(details).toBytes());
    }

    private static <T> T required(Optional<T> member) {
        return member.orElseThrow(() -> new IllegalArgumentException("the result of a transaction is incomplete"));
    }
}
