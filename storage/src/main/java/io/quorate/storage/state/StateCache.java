package io.quorate.storage.state;

import io.quorate.protocol.port.StateKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches recently used values of a staged state, so that the upper pages of a snapshot, against which every entry is
 * verified, are not read from the database each time. Absent keys are cached, too.
 *
 * <p>A commit updates cached values. Keys that it creates or removes are evicted, because they are rarely needed soon,
 * while a changed value is likely to change again in the next block.
 *
 * <p>The cache approximates LRU with two generations. Used entries move to the young generation. When that reaches half
 * of the limit, it becomes the old generation, and the previous old one is evicted. Thread-safe. No lock is held during
 * a database read.
 */
public final class StateCache {
    /** Approximate memory overhead of an entry. */
    private static final long ENTRY_BYTES = 128;

    private final long generationBytes;
    private Map<StateKey, Optional<byte[]>> young = new HashMap<>();
    /** No key is in both. */
    private Map<StateKey, Optional<byte[]>> old = new HashMap<>();

    private long youngBytes;
    private long oldBytes;
    private long commits;

    public StateCache(long limitBytes) {
        this.generationBytes = limitBytes / 2;
    }

    /** The value of a key. Calls {@code reader} to read it from the database if it is not cached. */
    public Optional<byte[]> get(StateKey key, Function<StateKey, Optional<byte[]>> reader) {
        long before;
        synchronized (this) {
            Optional<Optional<byte[]>> cached = cached(key);
            if (cached.isPresent()) {
                return cached.get();
            }
            before = commits;
        }
        Optional<byte[]> found = reader.apply(key);
        synchronized (this) {
            // Do not cache a value that a concurrent commit may have changed, or that another thread has cached.
            if (before == commits && cached(key).isEmpty()) {
                put(key, found);
            }
        }
        return found;
    }

    /** Applies the changes of a commit. Call it after the database was updated. */
    public synchronized void commit(Map<StateKey, Optional<byte[]>> changes) {
        commits++;
        changes.forEach((key, value) -> {
            Optional<Optional<byte[]>> before = cached(key);
            if (before.isPresent()) {
                if (before.get().isPresent() && value.isPresent()) {
                    put(key, value);
                } else {
                    evict(key);
                }
            }
        });
    }

    /** The cached value of a key, if there is one. Moves it to the young generation. */
    private Optional<Optional<byte[]>> cached(StateKey key) {
        Optional<byte[]> value = young.get(key);
        if (value == null) {
            value = old.remove(key);
            if (value == null) {
                return Optional.empty();
            }
            oldBytes -= size(key, value);
            put(key, value);
        }
        return Optional.of(value);
    }

    /** The key must not be in the old generation. */
    private void put(StateKey key, Optional<byte[]> value) {
        long size = size(key, value);
        if (youngBytes + size > generationBytes) {
            evict(key);
            if (size > generationBytes) {
                return;
            }
            old = young;
            oldBytes = youngBytes;
            young = new HashMap<>();
            youngBytes = 0;
        }
        Optional<byte[]> before = young.put(key, value);
        youngBytes += size - (before == null ? 0 : size(key, before));
    }

    /** The key must not be in the old generation. */
    private void evict(StateKey key) {
        Optional<byte[]> before = young.remove(key);
        youngBytes -= before == null ? 0 : size(key, before);
    }

    private static long size(StateKey key, Optional<byte[]> value) {
        return ENTRY_BYTES + key.length() + value.map(bytes -> bytes.length).orElse(0);
    }

    public synchronized void clear() {
        young = new HashMap<>();
        old = new HashMap<>();
        youngBytes = 0;
        oldBytes = 0;
    }

    synchronized long bytes() {
        return youngBytes + oldBytes;
    }
}
