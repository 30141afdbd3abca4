package io.quorate.node.http;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes that are queued for one WebSocket's client, and those of all clients of a server. A client that does
 * not read is recognized by the length of its queue. Thread-safe.
 */
final class QueuedBytes {
    /** The queues of all clients. If they are too long together, the clients with the longest ones are disconnected. */
    static final class Total {
        private final long limit;
        private final AtomicLong bytes = new AtomicLong();
        private final Set<QueuedBytes> queues = ConcurrentHashMap.newKeySet();

        Total(long limit) {
            this.limit = limit;
        }

        private void makeRoom() {
            if (bytes.get() <= limit) {
                return;
            }
            synchronized (this) {
                Optional<QueuedBytes> longest = longest();
                while (bytes.get() > limit && longest.isPresent()) {
                    longest.get().evict();
                    longest = longest();
                }
            }
        }

        private Optional<QueuedBytes> longest() {
            return queues.stream().max(Comparator.comparingLong(QueuedBytes::get));
        }
    }

    private final Total total;
    private final int limit;
    private final Runnable onLimit;
    private final Runnable onEvicted;
    private final AtomicLong bytes = new AtomicLong();
    /** Whether this queue no longer counts in the total. Guarded by this, as are changes of the queue. */
    private boolean uncounted;

    /**
     * Creates an empty queue.
     *
     * @param limit maximum length of this queue
     * @param onLimit called when the queue would exceed its limit; must end the connection
     * @param onEvicted called once when the client must be disconnected at once
     */
    QueuedBytes(Total total, int limit, Runnable onLimit, Runnable onEvicted) {
        this.total = total;
        this.limit = limit;
        this.onLimit = onLimit;
        this.onEvicted = onEvicted;
    }

    /** Lets the client be disconnected if its queue is the longest. */
    void open() {
        total.queues.add(this);
    }

    /** The connection is closed. */
    void close() {
        total.queues.remove(this);
    }

    long get() {
        return bytes.get();
    }

    /** Adds a message's bytes. Returns false, and adds nothing, if the connection has to end. */
    boolean add(int cost) {
        long now;
        synchronized (this) {
            if (uncounted) {
                return false;
            }
            now = bytes.addAndGet(cost);
            total.bytes.addAndGet(cost);
        }
        if (now > limit) {
            onLimit.run();
            remove(cost);
            return false;
        }
        total.makeRoom();
        synchronized (this) {
            if (!uncounted) {
                return true;
            }
        }
        remove(cost);
        return false;
    }

    /** Removes the bytes of a message that was sent, or cannot be sent any more. */
    synchronized void remove(int cost) {
        bytes.addAndGet(-cost);
        if (!uncounted) {
            total.bytes.addAndGet(-cost);
        }
    }

    /** Disconnects the client. Its bytes no longer count in the total, though it takes a moment to free them. */
    void evict() {
        close();
        synchronized (this) {
            if (uncounted) {
                return;
            }
            uncounted = true;
            total.bytes.addAndGet(-bytes.get());
        }
        onEvicted.run();
    }
}
