package io.quorate.node.runtime;

import io.quorate.protocol.types.Height;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides when to create the next snapshot: once the chain has passed a multiple of the interval, but at most once a
 * minute. Not thread-safe.
 */
final class SnapshotSchedule {
    /** network.md, Snapshots, pruning: not more than once a minute. */
    private static final long MIN_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final int interval;
    private final LongSupplier nanoTime;
    private long passed;
    private long earliest;

    /** @param start the chain's height at the start of the node */
    SnapshotSchedule(int interval, Height start, LongSupplier nanoTime) {
        this.interval = interval;
        this.nanoTime = nanoTime;
        this.passed = start.number() / interval;
        this.earliest = nanoTime.getAsLong();
    }

    /** Whether to make a snapshot now. If so, the next one is due later. */
    boolean take(Height height) {
        long multiple = height.number() / interval;
        long now = nanoTime.getAsLong();
        if (multiple <= passed || now - earliest < 0) {
            return false;
        }
        passed = multiple;
        earliest = now + MIN_INTERVAL_NANOS;
        return true;
    }
}
