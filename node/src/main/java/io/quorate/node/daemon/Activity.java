package io.quorate.node.daemon;

/**
 * Tells a busy node from an idle one by how fast it allocates, which covers every kind of work. Each change costs a full
 * collection, so a single burst does not make a node busy, and a short break does not make it idle. Not thread-safe.
 */
final class Activity {
    /** Below this, even a small young generation is collected only every few seconds. */
    static final long BUSY_BYTES_PER_SECOND = 4 << 20;

    static final int SECONDS_UNTIL_BUSY = 2;
    static final int SECONDS_UNTIL_IDLE = 60;

    /** What the start has left behind is not needed again. */
    static final int SECONDS_UNTIL_FIRST_IDLE = 5;

    enum State {
        STARTED,
        BUSY,
        IDLE
    }

    private State state = State.STARTED;
    private int busySeconds;
    private int secondsUntilIdle = SECONDS_UNTIL_FIRST_IDLE;

    /** Takes the bytes that were allocated in the last second. Returns whether the state has changed. */
    boolean record(long bytes) {
        State before = state;
        busySeconds = bytes < BUSY_BYTES_PER_SECOND ? 0 : Math.min(busySeconds + 1, SECONDS_UNTIL_BUSY);
        if (busySeconds == SECONDS_UNTIL_BUSY) {
            state = State.BUSY;
            secondsUntilIdle = SECONDS_UNTIL_IDLE;
        } else if (state != State.IDLE && --secondsUntilIdle == 0) {
            state = State.IDLE;
        }
        return state != before;
    }

    State state() {
        return state;
    }
}
