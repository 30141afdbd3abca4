package io.quorate.protocol.limits;

/**
 * A piece of work that a worker takes from a {@link Scheduler}. Long work is a sequence of slices, each of which queues
 * the next.
 */
public interface Slice {
    /** Work for a peer stops at the first opportunity after this time, so that others get their turns. */
    long NANOS = 2_000_000;

    /**
     * Does the work, and returns the action that passes on its result or queues its rest. A thread runs that action at
     * once. The simulator runs it when the virtual time of the work has passed.
     */
    Runnable run();
}
