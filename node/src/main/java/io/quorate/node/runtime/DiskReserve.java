package io.quorate.node.runtime;

import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves the last part of the disk for governance, revocations and evidence. Transactions are permanent, so a budget
 * alone would only delay a full disk. One thread checks; any thread may read.
 */
public final class DiskReserve {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** The reserve is a tenth of the disk, within bounds. At least the logs and the journal must fit in it. */
    private static final long MIN_BYTES = 300_000_000;

    private static final long MAX_BYTES = 5_000_000_000L;

    /**
     * Each compaction copies the state's tables, and snapshots retain earlier tables and tree files. A rebuild of the
     * tree writes a new one and a temporary file, neither of which is larger than the old tree.
     */
    private static final int STATE_COPIES = 3;

    private final long total;
    private final long fixed;
    private final LongSupplier state;
    private final LongSupplier free;
    private volatile Space space;

    /**
     * The result of a check, in bytes.
     *
     * @param reached whether all other transactions must be refused
     */
    public record Space(long total, long free, long reserve, boolean reached) {}

    /** All sizes are in bytes. */
    DiskReserve(long total, LongSupplier free, LongSupplier state) {
        this.total = total;
        this.space = new Space(total, total, 0, false);
        this.fixed = Math.max(MIN_BYTES, Math.min(MAX_BYTES, total / 10));
        this.state = state;
        this.free = free;
        check();
    }

    /** The reserve of the disk that holds a directory, for a state of so many bytes. */
    public static DiskReserve of(Path directory, LongSupplier state) {
        return new DiskReserve(directory.toFile().getTotalSpace(), directory.toFile()::getUsableSpace, state);
    }

    /** Whether all other transactions must be refused. */
    public boolean isReached() {
        return space.reached();
    }

    /** What the last check has found. */
    public Space space() {
        return space;
    }

    /** Reads the free space, and logs a change. */
    public void check() {
        long bytes = free.getAsLong();
        long reserve = fixed + STATE_COPIES * state.getAsLong();
        boolean reached = isReached();
        // Free space fluctuates during compaction. The hysteresis prevents flapping.
        if (reached && bytes >= reserve + reserve / 4) {
            reached = false;
            LOG.info("the disk has {} MB free: this node admits all transactions again", bytes / 1_000_000);
        } else if (!reached && bytes < reserve) {
            reached = true;
            LOG.warn(
                    "the disk has {} MB free and this node keeps {} MB in reserve, so it admits no transactions "
                            + "except for governance, revocations and evidence: enlarge the disk, or use --pruning",
                    bytes / 1_000_000,
                    reserve / 1_000_000);
        }
        space = new Space(total, bytes, reserve, reached);
    }
}
