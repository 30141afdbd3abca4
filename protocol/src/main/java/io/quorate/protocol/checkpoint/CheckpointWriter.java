package io.quorate.protocol.checkpoint;

import io.quorate.protocol.types.Height;
import java.util.Iterator;

/**
 * Writes one checkpoint, in steps. Blocks may be committed between any two steps, and the machine may crash there. Not
 * thread-safe.
 */
public final class CheckpointWriter {
    private enum Step {
        SYNC,
        WRITE,
        TRUNCATE,
        DONE
    }

    private final StateDisk disk;
    private final Iterator<StateDisk.Change> changes;
    private final Height last;
    private Step next = Step.SYNC;

    /**
     * Prepares a checkpoint. The one before must be complete when its first step is taken.
     *
     * @param changes what the blocks up to {@code last} have changed since the checkpoint before, in the order of keys
     */
    public CheckpointWriter(StateDisk disk, Iterator<StateDisk.Change> changes, Height last) {
        this.disk = disk;
        this.changes = changes;
        this.last = last;
    }

    /** Whether the checkpoint is complete. */
    public boolean isDone() {
        return next == Step.DONE;
    }

    /** Makes the next write to the disk, if one is left. */
    public void step() {
        switch (next) {
            case SYNC -> {
                // After a power loss the state must not be ahead of the blocks.
                disk.sync();
                next = Step.WRITE;
            }
            case WRITE -> {
                disk.write(changes);
                next = Step.TRUNCATE;
            }
            case TRUNCATE -> {
                disk.truncateLog(last);
                next = Step.DONE;
            }
            case DONE -> {}
        }
    }
}
