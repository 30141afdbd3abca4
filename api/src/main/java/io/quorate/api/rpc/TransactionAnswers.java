package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.chain.ModuleSchemas;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.Optional;

/** The results of the methods {@code tx.*}. */
public final class TransactionAnswers {
    private TransactionAnswers() {}

    public record ReceiptView(
            ResultJson result,
            @Doc("the error message, if it failed") Optional<String> message) {
        public static ReceiptView of(TransactionResult result, ModuleSchemas schemas) {
            return new ReceiptView(
                    ResultJson.of(result),
                    result instanceof TransactionResult.Failed failed
                            ? Optional.of(schemas.message(failed))
                            : Optional.empty());
        }
    }

    public record Report(
            @Doc("the transaction's id") TransactionId id,

            @Doc("EXECUTED: in a final block; PENDING: not yet; EXPIRED: never; UNKNOWN: this node cannot tell")
            TransactionStatus status,

            @Doc("the block it is in, if the node has that") Optional<Height> height,
            @Doc("that block's id") Optional<BlockId> blockId,
            @Doc("its index in that block, from 0") Optional<Integer> index,

            @Doc("the unproven outcome, if the node has the block; chain.receipt proves it")
            Optional<ReceiptView> receipt,

            @Doc("explanation of the status, if there is no receipt")
            Optional<String> reason,

            @Doc("the snapshot of the state, if one was read")
            Optional<AsOf> asOf,

            @Doc("why the leaders have left it out of their blocks, if this node has seen them do so")
            Optional<String> leftOut) {}
}
