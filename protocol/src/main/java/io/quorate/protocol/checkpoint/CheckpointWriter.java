package io.quorate.protocol.checkpoint;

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
    private final StateDisk.Checkpoint checkpoint;
    private Step next = Step.SYNC;

    /** Prepares a checkpoint. The one before must be complete when its first step is taken. */
    public CheckpointWriter(StateDisk disk, StateDisk.Checkpoint checkpoint) {
        this.disk = disk;
        this.checkpoint = checkpoint;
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
                disk.write(checkpoint);
                next = Step.TRUNCATE;
            }
            case TRUNCATE -> {
                disk.truncateLog(checkpoint.last());
                next = Step.DONE;
            }
            case DONE -> {}
        }
    }
}
