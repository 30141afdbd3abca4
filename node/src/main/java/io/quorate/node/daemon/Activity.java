package io.quorate.node.daemon;

/**
 * Decides when an idle node returns memory. It tells a busy node from an idle one by how fast it allocates, which
 * covers every kind of work. Not thread-safe.
 */
final class Activity {
    /** An idle validator allocates about an eighth of this. */
    static final long BUSY_BYTES_PER_SECOND = 4 << 20;

    /** A shorter break in the load is not worth the collections. */
    private static final int SECONDS_AFTER_LOAD = 30;

    /** Empty blocks and single requests fill the buffers too, but slowly. */
    private static final int SECONDS_WHILE_IDLE = 600;

    private boolean wasBusy;
    private int idleSecondsLeft = SECONDS_AFTER_LOAD;

    /** Takes the bytes that were allocated in the last second. Returns whether memory is to be returned now. */
    boolean record(long bytes) {
        boolean busy = bytes >= BUSY_BYTES_PER_SECOND;
        // A single burst, such as a large answer, is no load.
        if (busy && wasBusy) {
            idleSecondsLeft = SECONDS_AFTER_LOAD;
        }
        wasBusy = busy;
        if (busy || --idleSecondsLeft > 0) {
            return false;
        }
        idleSecondsLeft = SECONDS_WHILE_IDLE;
        return true;
    }
}
