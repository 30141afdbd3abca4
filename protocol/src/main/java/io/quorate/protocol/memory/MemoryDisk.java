package io.quorate.protocol.memory;

import io.quorate.protocol.port.StorageException;

/**
 * The disk of a node, on which faults are injected: a kill at a chosen call, a full disk, a damaged record. Each write
 * and each sent message is one call.
 */
public final class MemoryDisk {
    private static final long NEVER = -1;

    private long crashPoints;
    private long killAt = NEVER;
    private boolean full;
    private boolean damaged;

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

    /** Damages a record, so that reading the journal fails at the next start. */
    public void corrupt() {
        damaged = true;
    }

    /** Whether a record is damaged. */
    public boolean isDamaged() {
        return damaged;
    }

    /** Counts a call that writes nothing to the disk: a sent message. */
    public void pass() {
        passPoint();
        passPoint();
    }

    void write(Runnable call) {
        passPoint();
        if (full) {
            throw new StorageException("the disk is full; make room and start again");
        }
        call.run();
        passPoint();
    }

    void verify() {
        if (damaged) {
            throw new StorageException("a record of the journal is damaged: its checksum is wrong");
        }
    }

    private void passPoint() {
        if (crashPoints++ == killAt) {
            killAt = NEVER;
            throw new Killed();
        }
    }
}
