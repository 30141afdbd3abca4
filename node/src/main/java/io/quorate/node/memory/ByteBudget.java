package io.quorate.node.memory;

import java.util.Optional;

/**
 * Limits the memory that some users hold together. A budget may be a part of a larger one, and is then full when that is.
 * Thread-safe.
 */
public final class ByteBudget {
    private final long limit;
    private final Optional<Share> parentShare;
    private long used;

    /**
     * Creates an unused budget.
     *
     * @param limit maximum number of bytes in use at a time, without the free bytes of each share
     * @throws IllegalArgumentException if the limit is negative
     */
    public ByteBudget(long limit) {
        this(limit, Optional.empty());
    }

    private ByteBudget(long limit, Optional<Share> parentShare) {
        if (limit < 0) {
            throw new IllegalArgumentException("a byte budget must not be negative");
        }
        this.limit = limit;
        this.parentShare = parentShare;
    }

    /** Creates a budget of at most {@code max} bytes. All but its first {@code free} bytes count in this one, too. */
    public ByteBudget part(long free, long max) {
        return new ByteBudget(max, Optional.of(share(free)));
    }

    /** Bytes in use now, without the free bytes of each share. */
    public synchronized long used() {
        return used;
    }

    /** Reserves bytes. Returns false and reserves nothing if too few are left. */
    public synchronized boolean tryReserve(long bytes) {
        if (bytes > limit - used
                || (parentShare.isPresent() && !parentShare.get().tryReserve(bytes))) {
            return false;
        }
        used += bytes;
        return true;
    }

    /** Releases reserved bytes. */
    public synchronized void release(long bytes) {
        used -= bytes;
        parentShare.ifPresent(share -> share.release(bytes));
    }

    /** Reserves or releases bytes so that this many are in use; false if too few are left. For a budget with one user. */
    public synchronized boolean resize(long bytes) {
        if (bytes > used) {
            return tryReserve(bytes - used);
        }
        release(used - bytes);
        return true;
    }

    /**
     * Creates a share that uses nothing yet.
     *
     * @param free bytes that the share may use without charging the budget, so that short calls are still served
     *     when long ones have used it up
     */
    public Share share(long free) {
        return new Share(free);
    }

    /** The bytes in use for one purpose, such as one request. Closing a share returns all of them. Thread-safe. */
    public final class Share implements AutoCloseable {
        private final long free;
        private long reserved;
        private boolean closed;

        private Share(long free) {
            this.free = free;
        }

        /** Reserves bytes. Returns false and reserves nothing if the budget has too few left or the share is closed. */
        public synchronized boolean tryReserve(long bytes) {
            if (closed) {
                return false;
            }
            long more = charged(reserved + bytes) - charged(reserved);
            if (more > 0 && !ByteBudget.this.tryReserve(more)) {
                return false;
            }
            reserved += bytes;
            return true;
        }

        /** Returns bytes to the budget, at most as many as were reserved. */
        public synchronized void release(long bytes) {
            long less = Math.min(bytes, reserved);
            long uncharged = charged(reserved) - charged(reserved - less);
            if (uncharged > 0) {
                ByteBudget.this.release(uncharged);
            }
            reserved -= less;
        }

        private long charged(long bytes) {
            return Math.max(0, bytes - free);
        }

        @Override
        public synchronized void close() {
            release(reserved);
            closed = true;
        }
    }
}
