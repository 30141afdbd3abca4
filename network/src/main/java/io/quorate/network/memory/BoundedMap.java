package io.quorate.network.memory;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map with a maximum size, which evicts its eldest entry when a new one exceeds that size. Not thread-safe. */
@SuppressWarnings("HashKeys") // the rule checks the callers of fifo and lru
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1L;
    private static final float LOAD_FACTOR = 0.75f;

    private final int limit;

    private BoundedMap(int limit, boolean accessOrder) {
        super(16, LOAD_FACTOR, accessOrder);
        this.limit = limit;
    }

    /** A map that evicts the entry inserted first. */
    public static <K, V> Map<K, V> fifo(int limit) {
        return new BoundedMap<>(limit, false);
    }

    /** A map that evicts the least recently used entry. */
    public static <K, V> Map<K, V> lru(int limit) {
        return new BoundedMap<>(limit, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > limit;
    }
}
