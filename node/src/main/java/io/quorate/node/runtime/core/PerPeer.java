package io.quorate.node.runtime.core;

import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A bounded map of per-peer state. Thread-safe. */
final class PerPeer<K, T> {
    /** Maximum number of peers: far more than there are slots. */
    static final int LIMIT = 1_024;

    private final ConcurrentHashMap<K, T> kept = new ConcurrentHashMap<>();
    private final Supplier<T> fresh;

    PerPeer(Supplier<T> fresh) {
        this.fresh = fresh;
    }

    T of(K peer) {
        T known = kept.get(peer);
        if (known != null) {
            return known;
        }
        if (kept.size() >= LIMIT) {
            // Late messages may add disconnected peers again. Any entry may be evicted: a connected peer gets a new
            // one.
            kept.keySet().stream().findAny().ifPresent(kept::remove);
        }
        return kept.computeIfAbsent(peer, id -> fresh.get());
    }

    void forget(K peer) {
        kept.remove(peer);
    }

    int size() {
        return kept.size();
    }
}
