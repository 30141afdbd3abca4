package io.quorate.node.runtime;

import io.quorate.node.health.DiskSpace;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves the last part of the disk for the store's own work, and for governance, revocations and evidence (storage.md, A nearly full disk).
 * Transactions are permanent, so a budget alone would only delay a full disk. One thread checks; any thread may read.
 */
final class DiskReserve {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** The reserve is a tenth of the disk, within bounds. At least the logs and the journal must fit in it. */
    private static final long MIN_BYTES = 300_000_000;

    private static final long MAX_BYTES = 5_000_000_000L;

    private final LongSupplier total;
    private final LongSupplier free;
    private final LongSupplier working;
    private final LongSupplier nanos;
    private final DiskForecast forecast = new DiskForecast();
    private volatile DiskSpace space;

    /**
     * All sizes are in bytes.
     *
     * @param working returns the free space that the store needs for its work
     */
    DiskReserve(LongSupplier total, LongSupplier free, LongSupplier working, LongSupplier nanos) {
        this.total = total;
        this.free = free;
        this.working = working;
        this.nanos = nanos;
        this.space = new DiskSpace(0, 0, 0, DiskSpace.Level.ENOUGH, Optional.empty());
        check();
    }

    /** The reserve of the disk that holds a directory. */
    static DiskReserve of(Path directory, LongSupplier working) {
        return new DiskReserve(
                directory.toFile()::getTotalSpace, directory.toFile()::getUsableSpace, working, System::nanoTime);
    }

    /** Whether all other transactions must be refused. */
    boolean isReached() {
        return space.level() == DiskSpace.Level.AT_RESERVE;
    }

    /** Whether snapshots, and blocks that are kept for other nodes, must give up their space. That begins before the reserve is reached. */
    boolean isNear() {
        return space.level() != DiskSpace.Level.ENOUGH;
    }

    /** What the last check has found. */
    DiskSpace space() {
        return space;
    }

    /** Reads the size and the free space, and logs a change. */
    void check() {
        long size = total.getAsLong();
        long bytes = free.getAsLong();
        long reserve = Math.max(MIN_BYTES, Math.min(MAX_BYTES, size / 10)) + working.getAsLong();
        // Free space fluctuates during compaction. The margin also prevents flapping.
        long margin = Math.min(MAX_BYTES, reserve / 4);
        DiskSpace.Level level;
        if (bytes >= reserve + margin) {
            level = DiskSpace.Level.ENOUGH;
        } else {
            level = bytes < reserve || isReached() ? DiskSpace.Level.AT_RESERVE : DiskSpace.Level.NEAR_RESERVE;
        }
        if (isReached() && level == DiskSpace.Level.ENOUGH) {
            LOG.info("the disk has {} MB free: this node admits all transactions again", bytes / 1_000_000);
        } else if (!isReached() && level == DiskSpace.Level.AT_RESERVE) {
            LOG.warn(
                    "the disk has {} MB free and this node keeps {} MB in reserve, so it admits no transactions "
                            + "except for governance, revocations and evidence: enlarge the disk, or use --pruning",
                    bytes / 1_000_000,
                    reserve / 1_000_000);
        }
        space = new DiskSpace(size, bytes, reserve, level, forecast.timeLeft(nanos.getAsLong(), bytes - reserve, size));
    }
}
