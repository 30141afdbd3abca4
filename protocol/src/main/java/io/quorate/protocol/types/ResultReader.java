package io.quorate.protocol.types;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.wire.TransactionWire;

/** Decodes a {@link TransactionResult}. Its length is limited by the receipt or the file that holds it. */
final class ResultReader {
    private static final StrictReader<TransactionWire.TransactionResult> READER = StrictReader.of(
            TransactionWire.TransactionResult.getDefaultInstance(),
            new FieldLimits(TransactionWire.getDescriptor())
                    .bytes(Hash.SIZE, "TransactionResult.transaction_id")
                    .list(Transaction.MAX_OPERATIONS, Integer.MAX_VALUE, "TransactionResult.results")
                    .bytes(
                            Integer.MAX_VALUE,
                            "TransactionResult.Failure.module",
                            "TransactionResult.Failure.code",
                            "TransactionResult.Failure.details"));

    private ResultReader() {}

    static TransactionResult read(byte[] bytes) {
        TransactionWire.TransactionResult wire = READER.read(bytes);
        TransactionId id = new TransactionId(Hash.of(wire.getTransactionId().toByteArray()));
        if (!wire.hasFailure()) {
            return new TransactionResult.Ok(
                    id,
                    wire.getResultsList().stream().map(ByteString::toByteArray).toList());
        }
        if (wire.getResultsCount() > 0) {
            throw new IllegalArgumentException("a transaction result has both results and a failure");
        }
        TransactionWire.TransactionResult.Failure failure = wire.getFailure();
        return new TransactionResult.Failed(
                id,
                failure.getOperation(),
                failure.getModule(),
                failure.getCode(),
                failure.getDetails().toByteArray());
    }
}
