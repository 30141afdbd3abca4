package io.quorate.apps.abci.store;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * The layout of the database. Numbers are big-endian, so keys sort by them.
 *
 * <pre>
 *   b height          the block without its transactions and their results
 *   c                 empty; present once the keys h are complete
 *   e index           the record of an entry
 *   f hash            the key t of a transaction's first failure
 *   h hash            the key b of the block with this hash
 *   i term height     the indexes of the block's transactions that have a term, 4 bytes each
 *   o                 1 while a block is open
 *   s hash            the key t of a transaction's first success
 *   t height index    the length of a transaction in 4 bytes, the transaction, and its result
 *   v                 the name of this format
 * </pre>
 */
final class AdapterKeys {
    static final byte[] HASHES_COMPLETE = {'c'};
    static final byte[] BLOCK_OPEN = {'o'};
    static final byte[] FORMAT = {'v'};

    private AdapterKeys() {}

    static byte[] block(long height) {
        return key('b', Long.BYTES).putLong(height).array();
    }

    static byte[] blockHash(ByteString hash) {
        return key('h', hash.size()).put(hash.asReadOnlyByteBuffer()).array();
    }

    static byte[] entry(long index) {
        return key('e', Long.BYTES).putLong(index).array();
    }

    static byte[] first(Hash tx, boolean success) {
        return key(success ? 's' : 'f', Hash.SIZE).put(tx.toBytes()).array();
    }

    static byte[] term(Hash term, long height) {
        return key('i', Hash.SIZE + Long.BYTES)
                .put(term.toBytes())
                .putLong(height)
                .array();
    }

    static byte[] tx(long height, int index) {
        return key('t', Long.BYTES + Integer.BYTES)
                .putLong(height)
                .putInt(index)
                .array();
    }

    static TxPosition position(byte[] txKey) {
        ByteBuffer key = ByteBuffer.wrap(txKey);
        return new TxPosition(key.getLong(1), key.getInt(1 + Long.BYTES));
    }

    /** The height that ends the iterator's key, if the rest of that key is as in {@code sought}; otherwise -1. */
    static long heightAt(RocksIterator iterator, byte[] sought) throws RocksDBException {
        if (!iterator.isValid()) {
            iterator.status();
            return -1;
        }
        byte[] key = iterator.key();
        int prefix = sought.length - Long.BYTES;
        boolean same = key.length == sought.length && Arrays.equals(key, 0, prefix, sought, 0, prefix);
        return same ? ByteBuffer.wrap(key).getLong(prefix) : -1;
    }

    private static ByteBuffer key(char kind, int rest) {
        return ByteBuffer.allocate(1 + rest).put((byte) kind);
    }
}
