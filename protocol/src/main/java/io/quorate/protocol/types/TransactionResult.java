package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** The result of executing a transaction. Its canonical bytes are a leaf under the block's receipts root. */
public sealed interface TransactionResult {
    /** Estimated memory of a receipt's objects, without the bytes in them. */
    long FOOTPRINT_BYTES = 128;

    TransactionId transaction();

    /** All operations were applied. There is a result for each, encoded by the application. */
    record Ok(TransactionId transaction, List<byte[]> results) implements TransactionResult {
        @Override
        public String toString() {
            return "Ok[transaction=" + transaction + ", results="
                    + results.stream().map(HexFormat.of()::formatHex).toList() + "]";
        }
    }

    /**
     * One operation failed, and nothing was changed. It holds no sentence, so that wording is no part of consensus.
     *
     * @param operation the index of the operation, from 0
     * @param module the module that the operation calls; empty if it names none of the chain
     * @param code a stable identifier, such as {@code NOT_OWNER}
     * @param details typed values, encoded by the application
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

    /** The canonical form: id, then 0 and the results or 1 and the failure, every part length-prefixed, big-endian. */
    default byte[] toBytes() {
        if (this instanceof Ok ok) {
            int size = Hash.SIZE + 1 + Short.BYTES;
            for (byte[] result : ok.results()) {
                size += Integer.BYTES + result.length;
            }
            ByteBuffer out = ByteBuffer.allocate(size)
                    .put(transaction().hash().toBytes())
                    .put((byte) 0)
                    .putShort((short) ok.results().size());
            for (byte[] result : ok.results()) {
                out.putInt(result.length).put(result);
            }
            return out.array();
        }
        Failed failed = (Failed) this;
        byte[] module = failed.module().getBytes(StandardCharsets.UTF_8);
        byte[] code = failed.code().getBytes(StandardCharsets.UTF_8);
        byte[] details = failed.details;
        return ByteBuffer.allocate(Hash.SIZE + 1 + 4 * Integer.BYTES + module.length + code.length + details.length)
                .put(transaction().hash().toBytes())
                .put((byte) 1)
                .putInt(failed.operation())
                .putInt(module.length)
                .put(module)
                .putInt(code.length)
                .put(code)
                .putInt(details.length)
                .put(details)
                .array();
    }

    /** The Merkle root of a block's receipts, as its header has it. */
    static Hash root(List<TransactionResult> receipts) {
        return MerkleTree.root(receipts.stream().map(TransactionResult::toBytes).toList());
    }

    /**
     * Reads the canonical form.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static TransactionResult fromBytes(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        TransactionId transaction = new TransactionId(Hash.of(take(in, Hash.SIZE)));
        TransactionResult receipt;
        byte tag = take(in, 1)[0];
        if (tag == 0) {
            int count =
                    Short.toUnsignedInt(ByteBuffer.wrap(take(in, Short.BYTES)).getShort());
            List<byte[]> results = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                results.add(take(in, integer(in)));
            }
            receipt = new Ok(transaction, List.copyOf(results));
        } else if (tag == 1) {
            int operation = integer(in);
            String module = new String(take(in, integer(in)), StandardCharsets.UTF_8);
            String code = new String(take(in, integer(in)), StandardCharsets.UTF_8);
            receipt = new Failed(transaction, operation, module, code, take(in, integer(in)));
        } else {
            throw new IllegalArgumentException("a receipt is tagged 0 or 1, not " + tag);
        }
        if (in.hasRemaining()) {
            throw new IllegalArgumentException("a receipt has " + in.remaining() + " bytes left over");
        }
        return receipt;
    }

    private static int integer(ByteBuffer in) {
        return ByteBuffer.wrap(take(in, Integer.BYTES)).getInt();
    }

    private static byte[] take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("a receipt is cut short");
        }
        byte[] part = new byte[length];
        in.get(part);
        return part;
    }
}
