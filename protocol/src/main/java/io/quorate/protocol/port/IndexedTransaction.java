package io.quorate.protocol.port;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The entry of an executed transaction in the one index that serves both replay protection and
 * {@link BlockStore#locate}. It is a derived entry of the state, which the application writes once and never deletes. A
 * store may drop it when the transaction has expired and its block is pruned.
 *
 * <pre>
 *   key: 0x01 | id 32        value: expiry 8 [| height 8 | index 4]
 * </pre>
 *
 * @param expiry the transaction's expiry, or a later time
 * @param location empty if the entry came with a snapshot
 */
public record IndexedTransaction(BlockTime expiry, Optional<BlockStore.Location> location) {

    /** The first byte of the keys. */
    public static final byte PREFIX = 1;

    /** The length of a value with a location. */
    public static final int BYTES = 2 * Long.BYTES + Integer.BYTES;

    public static StateKey key(TransactionId id) {
        return key(id.hash().toBytes());
    }

    /** The key of an id, or a bound of a range of such keys. */
    public static StateKey key(byte[] id) {
        return StateKey.of(
                ByteBuffer.allocate(1 + id.length).put(PREFIX).put(id).array());
    }

    public static TransactionId id(StateKey key) {
        return new TransactionId(Hash.of(Arrays.copyOfRange(key.toBytes(), 1, key.length())));
    }

    /** Gives {@code writer} the entries of a block's transactions. */
    public static void write(Height height, List<Transaction> transactions, BiConsumer<StateKey, byte[]> writer) {
        for (int index = 0; index < transactions.size(); index++) {
            Transaction transaction = transactions.get(index);
            writer.accept(
                    key(transaction.id()),
                    new IndexedTransaction(transaction.expiry(), Optional.of(new BlockStore.Location(height, index)))
                            .toBytes());
        }
    }

    public byte[] toBytes() {
        ByteBuffer out =
                ByteBuffer.allocate(location.isPresent() ? BYTES : Long.BYTES).putLong(expiry.millis());
        location.ifPresent(at -> out.putLong(at.height().number()).putInt(at.index()));
        return out.array();
    }

    /**
     * Reads a value.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static IndexedTransaction fromBytes(byte[] bytes) {
        if (bytes.length != BYTES && bytes.length != Long.BYTES) {
            throw new IllegalArgumentException("an entry of the transaction index has " + bytes.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new IndexedTransaction(
                new BlockTime(in.getLong()),
                in.hasRemaining()
                        ? Optional.of(new BlockStore.Location(new Height(in.getLong()), in.getInt()))
                        : Optional.empty());
    }
}
