package io.quorate.protocol.limits;

import java.util.Optional;

/** An amount of a {@link Capacity} that one scope holds for one purpose, until it is closed or evicted. Thread-safe. */
public final class Lease implements AutoCloseable {
    /** In the order in which the leases of a scope are evicted. */
    public enum State {
        /** It will never be used again, but is not free yet. */
        ENDED,
        IDLE,
        /** Only another scope can evict it. */
        IN_USE
    }

    private final Capacity capacity;
    final ResourceScope scope;
    final long free;
    final Optional<Runnable> onEvicted;
    final boolean leavesRoom;

    // guarded by the capacity
    long amount;
    State state = State.IN_USE;
    long since;
    boolean closed;

    Lease(Capacity capacity, ResourceScope scope, long free, Optional<Runnable> onEvicted, boolean leavesRoom) {
        this.capacity = capacity;
        this.scope = scope;
        this.free = free;
        this.onEvicted = onEvicted;
        this.leavesRoom = leavesRoom;
    }

    public ResourceScope scope() {
        return scope;
    }

    /** Adds to the amount. Returns false and adds nothing if there is no room, or the lease has ended. */
    public boolean tryReserve(long more) {
        return capacity.resize(this, more, true);
    }

    /** Sets the amount. Returns false and changes nothing if there is no room, or the lease has ended. */
    public boolean resize(long total) {
        return capacity.resize(this, total, false);
    }

    /** Returns a part of the amount, at most all of it. */
    public void release(long less) {
        capacity.resize(this, -less, true);
    }

    /** Changes the state, unless it is {@link State#ENDED}. A new lease is in use. */
    public void mark(State next) {
        capacity.mark(this, next);
    }

    /** Returns the whole amount, for good. */
    @Override
    public void close() {
        capacity.close(this);
    }

    /** The part of the amount that counts against the limits. */
    long counted() {
        return Math.max(0, amount - free);
    }
}
