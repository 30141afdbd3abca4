package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.quorate.apps.abci.proto.AbciProto.ConsensusParams;
import io.quorate.apps.abci.proto.AdapterProto.BatchPart;
import io.quorate.apps.abci.proto.AdapterProto.TxBatch;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.protobuf.StrictReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** How a batch of transactions is written into entries (adapter.md, Batches). */
public final class BatchFormat {
    /** The longest transaction that an adapter takes from a user. */
    public static final int MAX_TX_BYTES = 1 << 20;

    static final int MAX_BYTES = 2 << 20;
    static final int MAX_TXS = 10_000;

    /** Fits into an append with a key of any signature scheme. */
    static final int PART_BYTES = 56 << 10;

    private static final int MAX_PARTS = partsFor(MAX_BYTES);

    private BatchFormat() {}

    /** The data of the entries that carry a batch, in order. */
    public static List<ByteString> encode(long batch, List<ByteString> txs) {
        ByteString all = TxBatch.newBuilder().addAllTxs(txs).build().toByteString();
        int count = partsFor(all.size());
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> BatchPart.newBuilder()
                        .setBatch(batch)
                        .setNumber(number)
                        .setCount(count)
                        .setData(all.substring((number - 1) * PART_BYTES, Math.min(all.size(), number * PART_BYTES)))
                        .build()
                        .toByteString())
                .toList();
    }

    /** The hash by which users know a transaction. */
    public static Hash txHash(ByteString tx) {
        return Sha256.hash(tx.toByteArray());
    }

    /** Empty if the entry's data is malformed. */
    static Optional<BatchPart> decodePart(ByteString data) {
        return canonical(BatchPart.getDefaultInstance(), data)
                .filter(part ->
                        part.getNumber() >= 1 && part.getNumber() <= part.getCount() && part.getCount() <= MAX_PARTS);
    }

    /** Empty if the joined parts are malformed, or exceed a limit. */
    static Optional<List<ByteString>> decodeBatch(ByteString data, ConsensusParams params) {
        return canonical(TxBatch.getDefaultInstance(), data)
                .map(TxBatch::getTxsList)
                .filter(txs -> fits(txs, params));
    }

    static boolean fits(List<ByteString> txs, ConsensusParams params) {
        return txs.size() <= MAX_TXS
                && txs.stream().mapToLong(BatchFormat::size).sum() <= maxBytes(params);
    }

    static long maxBytes(ConsensusParams params) {
        long ofApplication = params.getBlock().getMaxBytes();
        return ofApplication > 0 ? Math.min(ofApplication, MAX_BYTES) : MAX_BYTES;
    }

    /** What a transaction adds to an encoded batch. */
    static int size(ByteString tx) {
        return CodedOutputStream.computeBytesSize(TxBatch.TXS_FIELD_NUMBER, tx);
    }

    private static int partsFor(int bytes) {
        return Math.max(1, (bytes + PART_BYTES - 1) / PART_BYTES);
    }

    /** Parsers differ in the other encodings that they accept, and every copy must come to the same result. */
    private static <M extends Message> Optional<M> canonical(M prototype, ByteString data) {
        try {
            return Optional.of(StrictReader.of(prototype).read(data.toByteArray()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
