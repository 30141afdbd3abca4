package io.quorate.node.observe;

import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the last part of the disk from strangers. Their transactions cost nothing and stay for good, so a rate alone only
 * delays the day on which the disk is full. One thread checks; any thread may ask.
 */
public final class DiskReserve {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** The reserve is a tenth of the disk, and at most this many bytes. */
    private static final long MAX_BYTES = 5_000_000_000L;

    private final long reserve;
    private final LongSupplier free;
    private volatile boolean reached;

    /** Both sizes are in bytes. */
    DiskReserve(long total, LongSupplier free) {
        this.reserve = Math.min(MAX_BYTES, total / 10);
        this.free = free;
        check();
    }

    /** The reserve of the disk that holds a directory. */
    public static DiskReserve of(Path directory) {
        return new DiskReserve(directory.toFile().getTotalSpace(), directory.toFile()::getUsableSpace);
    }

    /** Whether strangers' transactions must be refused. */
    public boolean isReached() {
        return reached;
    }

    /** Reads the free space, and logs a change. */
    public void check() {
        long bytes = free.getAsLong();
        // The free space swings while the database merges its files. The margin keeps that out of the log.
        if (reached && bytes >= reserve + reserve / 4) {
            reached = false;
            LOG.info("the disk has {} MB free: this node takes transactions of strangers again", bytes / 1_000_000);
        } else if (!reached && bytes < reserve) {
            reached = true;
            LOG.warn(
                    "the disk has only {} MB free, so this node refuses transactions of strangers: enlarge the disk, or use"
                            + " --pruning",
                    bytes / 1_000_000);
        }
    }
}
