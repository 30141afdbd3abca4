package io.quorate.cli.bench;

/** Clock and timers of the one thread on which the load generators run. Tests use virtual time. */
interface Timeline {
    /** Nanoseconds since a fixed moment. Monotonic. */
    long nanos();

    /**
     * Runs a task on the timeline's thread at that time. A task whose time has passed runs after the current task.
     */
    void at(long nanos, Runnable task);
}
