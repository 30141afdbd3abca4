package io.quorate.storage.state;

import io.quorate.protocol.checkpoint.StateDisk;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.tree.TreeBuffer;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The write buffer of one checkpoint: the delta of the tree, and a hash table from keys to the values that were written
 * or read. The entries are outside Java's heap: as objects they would live just long enough to make garbage collection
 * slow. An entry is
 *
 * <pre>
 *   height 8 | older entry 4 | room for the value 4 | value length 4, or -1 if absent | key length 2 | key | value
 * </pre>
 *
 * <p>Its address is the number of its chunk and its offset there, in units of 8 bytes. Thread-safe.
 */
final class StateLayer {
    private static final int OLDER = 8;
    private static final int CAPACITY = 12;
    private static final int LENGTH = 16;
    private static final int KEY_LENGTH = 20;
    private static final int KEY = 22;
    private static final int UNIT = 8;
    private static final int CHUNK_UNITS = ChunkPool.CHUNK_BYTES / UNIT;
    private static final int NONE = -1;

    /** In place of a height: the value was only read, so the database has it. */
    private static final long READ = -1;

    /** Senders choose keys. With secret factors in the hash, they cannot choose keys that collide. */
    private static final long[] HASH_FACTORS =
            new SecureRandom().longs(StateKey.MAX_BYTES).toArray();

    private final ChunkPool pool;
    private final TreeBuffer tree;
    private final List<ByteBuffer> chunks = new ArrayList<>();
    private final byte[] comparedKey = new byte[StateKey.MAX_BYTES];

    /** For each key its hash and the address of its newest entry, or -1. The length is a power of two. */
    private long[] table = table(1 << 10);

    private int keys;
    private int end = ChunkPool.CHUNK_BYTES;
    private long bytes;

    /** The part of {@link #bytes} for entries that were only read. */
    private long cachedBytes;

    private long latestExpiry;
    private boolean frozen;
    private boolean retired;
    private int references = 1;

    StateLayer(ChunkPool pool) {
        this.pool = pool;
        this.tree = new TreeBuffer(() -> pool.take(ChunkPool.CHUNK_BYTES));
    }

    TreeBuffer tree() {
        return tree;
    }

    /** Memory used by the tree, the entries and their slots. For the thread that commits. */
    synchronized long bytes() {
        return bytes + tree.bytes();
    }

    /** The value of a key after a height; empty if this layer has none. */
    synchronized Optional<Optional<byte[]>> get(byte[] key, long at) {
        int entry = (int) table[place(key, hash(key))];
        while (entry != NONE && height(entry) > at) {
            entry = field(entry, OLDER);
        }
        return entry == NONE ? Optional.empty() : Optional.of(value(entry));
    }

    /** The newest value of a key; empty if this layer has none, or the database may have a newer one. */
    synchronized Optional<Optional<byte[]>> newest(byte[] key) {
        return retired ? Optional.empty() : get(key, Long.MAX_VALUE);
    }

    /** Called when the database holds the entries. Only views use them from then on. */
    synchronized void retire() {
        retired = true;
        release();
    }

    /**
     * Caches a value that was read from the database, unless a block has written the key meanwhile, or such values take
     * {@code maxBytes}.
     */
    synchronized void cacheRead(byte[] key, Optional<byte[]> value, long maxBytes) {
        int hash = hash(key);
        int place = place(key, hash);
        if (!frozen && table[place] == NONE && cachedBytes < maxBytes) {
            int entry = append(place, hash, key, capacity(value), NONE);
            write(entry, value, READ);
            cachedBytes += size(entry);
        }
    }

    /**
     * Sets the value of a key.
     *
     * @param block height of the block that writes it, at least that of earlier ones
     * @param viewed the highest height below it at which a view may still ask for older values, or -1
     */
    synchronized void put(byte[] key, Optional<byte[]> value, long block, long viewed) {
        int hash = hash(key);
        int place = place(key, hash);
        int entry = (int) table[place];
        if (entry != NONE && height(entry) == READ) {
            cachedBytes -= size(entry);
        }
        if (entry == NONE || (height(entry) != READ && height(entry) <= viewed)) {
            entry = append(place, hash, key, capacity(value), entry);
        } else if (value.isPresent() && field(entry, CAPACITY) < value.get().length) {
            // A value that has grown once will likely grow again.
            entry = append(place, hash, key, capacity(value) + field(entry, CAPACITY) / 4, field(entry, OLDER));
        }
        write(entry, value, block);
        if (value.isPresent() && Column.ofState(key) == Column.TRANSACTIONS) {
            latestExpiry = Math.max(latestExpiry, IndexHorizon.expiryOf(value.get()));
        }
    }

    /** Calls {@link #put} for the logged changes of a block, which other threads then see at once. */
    synchronized void putAll(StateChanges changes, long block, long viewed) {
        changes.forEach((key, value) -> {
            if (!RecentState.bypassesLog(key, value)) {
                put(key.toBytes(), value, block, viewed);
            }
        });
    }

    /** Makes the layer immutable; later changes go to the next layer. */
    synchronized void freeze() {
        frozen = true;
    }

    /** Increments the reference count; see {@link #release}. */
    synchronized void retain() {
        references++;
    }

    /** Decrements the reference count. At zero, the memory returns to the pool and the layer is empty. */
    synchronized void release() {
        if (--references == 0) {
            frozen = true;
            table = table(1);
            chunks.forEach(pool::recycle);
            chunks.clear();
            tree.release(pool::recycle);
        }
    }

    /**
     * The keys that blocks wrote, in order, each with its newest value. The layer must be retained and must not change.
     */
    Iterator<StateDisk.Change> changes() {
        long[] entries = written();
        sort(entries, 0, entries.length, 0);
        return Arrays.stream(entries)
                .mapToObj(entry -> new StateDisk.Change(key((int) entry), value((int) entry)))
                .iterator();
    }

    /**
     * The keys that blocks wrote, in no order. The layer must be retained until the stream is consumed. The stream
     * locks the layer for one key at a time, so that a commit need not wait for a client that lists keys.
     */
    synchronized Stream<byte[]> writtenKeys() {
        return Arrays.stream(table.clone())
                .filter(entry -> entry != NONE)
                .mapToObj(entry -> keyIfWritten((int) entry))
                .flatMap(Optional::stream);
    }

    private synchronized Optional<byte[]> keyIfWritten(int entry) {
        return height(entry) == READ ? Optional.empty() : Optional.of(key(entry));
    }

    /** The latest expiry of the transactions that blocks have indexed, in milliseconds. */
    synchronized long latestExpiry() {
        return latestExpiry;
    }

    private long[] written() {
        return Arrays.stream(table)
                .filter(entry -> entry != NONE && height((int) entry) != READ)
                .toArray();
    }

    /**
     * Sorts entries whose keys agree in their first {@code depth} bytes. The next three bytes go into the upper half of
     * each number, so that the sort needs no objects.
     */
    private void sort(long[] entries, int from, int to, int depth) {
        for (int i = from; i < to; i++) {
            int entry = (int) entries[i];
            long digits = 0;
            for (int at = depth; at < depth + 3; at++) {
                // The end of a key comes before every byte.
                digits = digits * 257
                        + (at < keyLength(entry)
                                ? 1 + Byte.toUnsignedInt(chunk(entry).get(start(entry) + KEY + at))
                                : 0);
            }
            entries[i] = digits << Integer.SIZE | entry;
        }
        Arrays.sort(entries, from, to);
        int first = from;
        for (int next = from + 1; next <= to; next++) {
            if (next == to || entries[next] >> Integer.SIZE != entries[first] >> Integer.SIZE) {
                if (next - first > 1) {
                    sort(entries, first, next, depth + 3);
                }
                first = next;
            }
        }
    }

    /** An absent key is often written next, and mostly as an entry of the transaction index. */
    private static int capacity(Optional<byte[]> value) {
        return value.isPresent() ? value.get().length : IndexedTransaction.BYTES;
    }

    /** The memory of an entry with its slot. */
    private long size(int entry) {
        return 2L * Long.BYTES + KEY + keyLength(entry) + field(entry, CAPACITY);
    }

    private int append(int place, int hash, byte[] key, int capacity, int older) {
        int size = (KEY + key.length + capacity + UNIT - 1) / UNIT * UNIT;
        long taken = size + 2L * Long.BYTES;
        if (end + size > ChunkPool.CHUNK_BYTES) {
            taken += Math.max(0, ChunkPool.CHUNK_BYTES - end);
            chunks.add(pool.take(size));
            end = 0;
        }
        int entry = Math.multiplyExact(chunks.size() - 1, CHUNK_UNITS) + end / UNIT;
        chunk(entry)
                .putInt(end + OLDER, older)
                .putInt(end + CAPACITY, size - KEY - key.length)
                .putShort(end + KEY_LENGTH, (short) key.length)
                .put(end + KEY, key);
        end += size;
        bytes += taken;
        keys += table[place] == NONE ? 1 : 0;
        table[place] = (long) hash << Integer.SIZE | entry;
        if (4L * keys > 3L * table.length) {
            grow();
        }
        return entry;
    }

    private void write(int entry, Optional<byte[]> value, long height) {
        chunk(entry)
                .putLong(start(entry), height)
                .putInt(start(entry) + LENGTH, value.isPresent() ? value.get().length : NONE);
        if (value.isPresent()) {
            chunk(entry).put(start(entry) + KEY + keyLength(entry), value.get());
        }
    }

    private byte[] key(int entry) {
        return copy(entry, KEY, keyLength(entry));
    }

    private Optional<byte[]> value(int entry) {
        int length = field(entry, LENGTH);
        return length == NONE ? Optional.empty() : Optional.of(copy(entry, KEY + keyLength(entry), length));
    }

    private byte[] copy(int entry, int offset, int length) {
        byte[] copy = new byte[length];
        chunk(entry).get(start(entry) + offset, copy);
        return copy;
    }

    private long height(int entry) {
        return chunk(entry).getLong(start(entry));
    }

    private int keyLength(int entry) {
        return chunk(entry).getShort(start(entry) + KEY_LENGTH);
    }

    private int field(int entry, int offset) {
        return chunk(entry).getInt(start(entry) + offset);
    }

    private ByteBuffer chunk(int entry) {
        return chunks.get(entry / CHUNK_UNITS);
    }

    private static int start(int entry) {
        return entry % CHUNK_UNITS * UNIT;
    }

    private static int hash(byte[] key) {
        long sum = 0;
        for (int i = 0; i < key.length; i++) {
            sum += HASH_FACTORS[i] * (1L + Byte.toUnsignedInt(key[i]));
        }
        // Mixed once more, so that sequential keys do not take evenly spaced slots.
        return (int) (((sum ^ (sum >>> Integer.SIZE)) * 0x9e3779b97f4a7c15L) >>> Integer.SIZE);
    }

    /** The slot of a key, or a free slot. */
    private int place(byte[] key, int hash) {
        int place = hash & (table.length - 1);
        while (table[place] != NONE && !(table[place] >> Integer.SIZE == hash && hasKey((int) table[place], key))) {
            place = (place + 1) & (table.length - 1);
        }
        return place;
    }

    private boolean hasKey(int entry, byte[] key) {
        int length = keyLength(entry);
        chunk(entry).get(start(entry) + KEY, comparedKey, 0, length);
        return Arrays.equals(key, 0, key.length, comparedKey, 0, length);
    }

    private void grow() {
        long[] before = table;
        table = table(2 * before.length);
        for (long entry : before) {
            if (entry != NONE) {
                int place = (int) (entry >> Integer.SIZE) & (table.length - 1);
                while (table[place] != NONE) {
                    place = (place + 1) & (table.length - 1);
                }
                table[place] = entry;
            }
        }
    }

    private static long[] table(int size) {
        long[] table = new long[size];
        Arrays.fill(table, NONE);
        return table;
    }
}
