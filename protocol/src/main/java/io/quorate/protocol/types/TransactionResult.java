package io.quorate.protocol.types;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.protocol.types.wire.TransactionWire;
import io.quorate.protocol.types.wire.TransactionWire.TransactionResult.Failure;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** The result of executing a transaction. Its canonical bytes are a leaf under the block's results root. */
public sealed interface TransactionResult {
    /** Estimated memory of a result's objects, without the bytes in them. */
    long FOOTPRINT_BYTES = 128;

    TransactionId transaction();

    /** All operations were applied. There is a result for each: an encoded {@code quorate.chain.OperationResult}. */
    record Ok(TransactionId transaction, List<byte[]> results) implements TransactionResult {
        @Override
        public String toString() {
            return "Ok[transaction=" + transaction + ", results="
                    + results.stream().map(HexFormat.of()::formatHex).toList() + "]";
        }
    }

    /**
     * One operation failed, and nothing was changed. It holds no sentence, so that wording is not part of consensus.
     *
     * @param operation the index of the operation, from 0
     * @param module the module that the operation calls; empty if it names none of the chain
     * @param code a stable identifier, such as {@code NOT_OWNER}
     * @param details an encoded {@code quorate.chain.FailureDetails}
     */
    @SuppressWarnings("ArrayRecordComponent") // copied, and compared by content
    record Failed(TransactionId transaction, int operation, String module, String code, byte[] details)
            implements TransactionResult {
        public Failed {
            details = details.clone();
        }

        @Override
        public byte[] details() {
            return details.clone();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Failed that && Arrays.equals(toBytes(), that.toBytes());
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(toBytes());
        }

        @Override
        public String toString() {
            return "Failed[transaction=" + transaction + ", operation=" + operation + ", module=" + module + ", code="
                    + code + ", details=" + HexFormat.of().formatHex(details) + "]";
        }
    }

    /** Estimated memory use, in bytes. For local caches only: no rule may depend on it. */
    default long footprint() {
        if (this instanceof Ok ok) {
            return FOOTPRINT_BYTES
                    + ok.results().stream()
                            .mapToLong(result -> FOOTPRINT_BYTES / 4 + result.length)
                            .sum();
        }
        return 2 * FOOTPRINT_BYTES + ((Failed) this).details.length;
    }

    /** The canonical encoding: the {@code TransactionResult} of {@code transaction.proto}. */
    default byte[] toBytes() {
        TransactionWire.TransactionResult.Builder wire = TransactionWire.TransactionResult.newBuilder()
                .setTransactionId(ByteString.copyFrom(transaction().hash().toBytes()));
        if (this instanceof Ok ok) {
            ok.results().forEach(result -> wire.addResults(ByteString.copyFrom(result)));
        } else if (this instanceof Failed failed) {
            wire.setFailure(Failure.newBuilder()
                    .setOperation(failed.operation())
                    .setModule(failed.module())
                    .setCode(failed.code())
                    .setDetails(ByteString.copyFrom(failed.details)));
        }
        return wire.build().toByteArray();
    }

    /** The Merkle root of a block's results, as its header has it. */
    static Hash root(List<TransactionResult> results) {
        return MerkleTree.root(results.stream().map(TransactionResult::toBytes).toList());
    }

    /**
     * Reads the canonical form.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static TransactionResult fromBytes(byte[] bytes) {
        return ResultReader.read(bytes);
    }
}
