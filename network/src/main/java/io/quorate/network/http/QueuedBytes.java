package io.quorate.network.http;

import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes that are queued for one WebSocket's client. A client that does not read is recognized by the length
 * of its queue. If all queues together are too long, the largest scope loses its connection. Thread-safe.
 */
final class QueuedBytes {
    private final Lease lease;
    private final int limit;
    private final Runnable onLimit;
    private final Runnable onEvicted;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicBoolean ended = new AtomicBoolean();

    /**
     * Creates an empty queue.
     *
     * @param limit maximum length of this queue
     * @param onLimit called when the queue would exceed its limit; must end the connection
     * @param onEvicted called once when the client must be disconnected at once
     */
    QueuedBytes(Capacity total, ResourceScope connection, int limit, Runnable onLimit, Runnable onEvicted) {
        this.limit = limit;
        this.onLimit = onLimit;
        this.onEvicted = onEvicted;
        this.lease = total.open(connection, this::evict);
    }

    /** The connection is closed. */
    void close() {
        ended.set(true);
        lease.close();
    }

    long get() {
        return bytes.get();
    }

    /** Adds a message's bytes. Returns false, and adds nothing, if the connection has to end. */
    boolean add(int cost) {
        if (bytes.addAndGet(cost) > limit) {
            onLimit.run();
        } else if (lease.tryReserve(cost)) {
            return true;
        } else {
            evict();
        }
        bytes.addAndGet(-cost);
        return false;
    }

    /** Removes the bytes of a message that was sent, or cannot be sent any more. */
    void remove(int cost) {
        bytes.addAndGet(-cost);
        lease.release(cost);
    }

    /** Disconnects the client. Its bytes no longer count, though it takes a moment to free them. */
    void evict() {
        lease.close();
        if (ended.compareAndSet(false, true)) {
            onEvicted.run();
        }
    }
}
