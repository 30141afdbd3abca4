package io.quorate.protocol.memory;

import io.quorate.protocol.port.StorageException;

/**
 * The disk of a node, on which faults are injected: a kill at a chosen call, or a full disk. Each write
 * and each sent message is one call.
 */
public final class MemoryDisk {
    private static final long NEVER = -1;

    private long crashPoints;
    private long killAt = NEVER;
    private boolean full;

    /**
     * Kills the node after a number of crash points from now. Each call has two: an even one before it, an odd one
     * after it.
     */
    public void killAfter(long more) {
        killAt = crashPoints + more;
    }

    /** Makes every write fail until {@link #recover}. */
    public void fill() {
        full = true;
    }

    /** Frees space on the disk and cancels a planned kill. */
    public void recover() {
        full = false;
        killAt = NEVER;
    }

    /** Counts a call that writes nothing to the disk: a sent message. */
    public void pass() {
        passPoint();
        passPoint();
    }

    /** Makes a call that writes, unless the disk is full. The node may be killed before or after it. */
    public void write(Runnable call) {
        passPoint();
        if (full) {
            throw new StorageException("the disk is full; make room and start again");
        }
        call.run();
        passPoint();
    }

    private void passPoint() {
        if (crashPoints++ == killAt) {
            killAt = NEVER;
            throw new Killed();
        }
    }
}
