package io.quorate.protocol.ingress;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.Transaction;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Caches the last transactions with a valid signature, so that a transaction is not verified again when it arrives in a
 * block. An entry is the id, which covers everything except the signature, and the signature, or its hash if it is
 * long.
 *
 * <p>The cache is one array of fixed size, because objects that live for seconds are expensive for the garbage
 * collector. It is eight-way set-associative: an id belongs to one set of eight entries, and a new entry replaces the
 * set's oldest. So nearly all of the newest entries, up to half of the capacity, are present. An attacker that creates
 * ids for the same set causes some repeated checks, but no slower lookups. Thread-safe.
 */
public final class SeenTransactions implements VerifiedTransactions {
    /** More than the mempool and the blocks in progress contain; uses 3 MiB. */
    public static final int CAPACITY = 1 << 15;

    private static final int WAYS = 8;
    private static final int SIGNATURE_BYTES = 64;
    private static final int ENTRY_BYTES = Hash.SIZE + SIGNATURE_BYTES;

    private final byte[] entries;
    private final byte[] nextWay;

    /** @param capacity number of entries; a power of two, at least 8 */
    public SeenTransactions(int capacity) {
        if (capacity < WAYS || Integer.bitCount(capacity) != 1) {
            throw new IllegalArgumentException("the capacity must be a power of two and at least 8, not " + capacity);
        }
        this.entries = new byte[Math.multiplyExact(capacity, ENTRY_BYTES)];
        this.nextWay = new byte[capacity / WAYS];
    }

    @Override
    public boolean contains(Transaction transaction) {
        byte[] entry = entry(transaction);
        int set = set(entry);
        synchronized (this) {
            return holds(set, entry);
        }
    }

    @Override
    public void add(Transaction transaction) {
        byte[] entry = entry(transaction);
        int set = set(entry);
        synchronized (this) {
            if (!holds(set, entry)) {
                System.arraycopy(entry, 0, entries, offset(set, nextWay[set]), ENTRY_BYTES);
                nextWay[set] = (byte) ((nextWay[set] + 1) % WAYS);
            }
        }
    }

    private boolean holds(int set, byte[] entry) {
        for (int way = 0; way < WAYS; way++) {
            int offset = offset(set, way);
            if (Arrays.equals(entries, offset, offset + ENTRY_BYTES, entry, 0, ENTRY_BYTES)) {
                return true;
            }
        }
        return false;
    }

    private static int offset(int set, int way) {
        return (set * WAYS + way) * ENTRY_BYTES;
    }

    private int set(byte[] entry) {
        return ByteBuffer.wrap(entry).getInt() & (nextWay.length - 1);
    }

    private static byte[] entry(Transaction transaction) {
        byte[] entry = Arrays.copyOf(transaction.id().hash().toBytes(), ENTRY_BYTES);
        byte[] bytes = transaction.bytes();
        if (transaction.hasLongKey()) {
            System.arraycopy(Sha256.hash(transaction.signature().toBytes()).toBytes(), 0, entry, Hash.SIZE, Hash.SIZE);
        } else {
            System.arraycopy(bytes, bytes.length - SIGNATURE_BYTES, entry, Hash.SIZE, SIGNATURE_BYTES);
        }
        return entry;
    }
}
