package io.quorate.storage.state;

import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Transaction;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A view that all short readers of one height share, so that they need one snapshot of the database. It is closed when
 * its last user has released it. Thread-safe.
 */
final class SharedView implements ReadableState {
    private final StateView view;
    private final StateLayer cache;
    private final long cacheBytes;
    private final IndexHorizon horizon;
    private final AtomicInteger users = new AtomicInteger(1);

    /**
     * Wraps a view. The caller is its first user.
     *
     * @param cache the newest layer of the view. It gets what is read from the database, up to {@code cacheBytes}
     */
    SharedView(StateView view, StateLayer cache, long cacheBytes, IndexHorizon horizon) {
        this.view = view;
        this.cache = cache;
        this.cacheBytes = cacheBytes;
        this.horizon = horizon;
    }

    @Override
    public StorageException damaged(String what) {
        return view.damaged(what);
    }

    @Override
    public Optional<byte[]> get(StateKey key) {
        if (key.isWrittenOnce()) {
            return view.get(key); // no commit would correct a cached absence
        }
        byte[] bytes = key.toBytes();
        return view.unwritten(bytes).orElseGet(() -> {
            Optional<byte[]> stored = view.stored(bytes);
            // The layer ignores this value if a later block may have changed it.
            cache.cacheRead(bytes, stored, cacheBytes);
            return stored;
        });
    }

    @Override
    public boolean hasExecuted(Transaction transaction) {
        StateKey key = IndexedTransaction.key(transaction.id());
        return horizon.covers(transaction)
                ? get(key).isPresent()
                : view.unwritten(key.toBytes()).flatMap(value -> value).isPresent();
    }

    /** Adds a user. The caller must be one already. */
    void retain() {
        users.incrementAndGet();
    }

    void release() {
        if (users.decrementAndGet() == 0) {
            view.close();
        }
    }
}
