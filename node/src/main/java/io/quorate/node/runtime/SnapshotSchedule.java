package io.quorate.node.runtime;

import io.quorate.node.config.NodeConfig;
import io.quorate.protocol.types.Height;
import java.util.function.LongSupplier;

/**
 * Decides when to copy the store (storage.md, Taking a snapshot). A copy becomes due once the chain has passed a
 * multiple of the interval, but at most once within the spacing. That is the same moment on all validators, so each
 * then waits for a delay of its own. Not thread-safe.
 */
final class SnapshotSchedule {
    private final int interval;
    private final long spacingNanos;
    private final long delayNanos;
    private final LongSupplier nanoTime;
    private long passed;
    private long dueSince;
    private boolean due;

    /**
     * @param start the chain's height at the start of the node
     * @param jitter this node's delay as a fraction of the longest one, from 0 to 1
     */
    SnapshotSchedule(NodeConfig.Storage settings, Height start, double jitter, LongSupplier nanoTime) {
        this.interval = settings.snapshotInterval();
        this.spacingNanos = settings.snapshotSpacing().toNanos();
        // An operator who asks for the most frequent snapshots gets them without a delay.
        this.delayNanos =
                (long) (jitter * settings.snapshotSpacing().minusMinutes(1).toNanos());
        this.nanoTime = nanoTime;
        this.passed = start.number() / interval;
        this.dueSince = nanoTime.getAsLong() - spacingNanos;
    }

    /** Whether to make a snapshot now. If so, the next one is due later. */
    boolean take(Height height) {
        long multiple = height.number() / interval;
        long now = nanoTime.getAsLong();
        if (!due && multiple > passed && now - dueSince >= spacingNanos) {
            due = true;
            dueSince = now;
        }
        if (!due || now - dueSince < delayNanos) {
            return false;
        }
        due = false;
        passed = multiple;
        return true;
    }
}
