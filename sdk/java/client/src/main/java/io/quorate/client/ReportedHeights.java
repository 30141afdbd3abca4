package io.quorate.client;

import io.quorate.protocol.types.Parameters;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * The heights that nodes have reported to a client. Nothing proves them, so each is kept only while it is needed, and
 * can be corrected: see client-rules.md. Thread-safe.
 */
final class ReportedHeights {
    /**
     * A node whose newest block is older than three block intervals refuses bounded reads. After this time, every node
     * that answers one therefore has the reported block. The other two intervals allow for differences between clocks.
     */
    static final Duration LIFETIME = Parameters.MAX_BLOCK_INTERVAL.multipliedBy(5);

    private final LongSupplier nanos;

    /** The oldest first. Their heights decrease, because a report makes all earlier ones up to its height redundant. */
    private final Deque<Report> reports = new ArrayDeque<>();

    private long latest;

    /** The greatest height that a correction has denied, until a verified read has settled who has lied. */
    private long disputed;

    private record Report(long height, long nanos) {}

    /** @param nanos a monotonic clock */
    ReportedHeights(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized void add(long height) {
        if (height <= 0) {
            return;
        }
        expire();
        while (!reports.isEmpty() && reports.getLast().height() <= height) {
            reports.removeLast();
        }
        reports.addLast(new Report(height, nanos.getAsLong()));
        latest = height;
    }

    /**
     * Replaces the earlier reports by the height of a linearizable read that began at this time. It has all true ones.
     */
    synchronized void correct(long height, long beganNanos) {
        if (needed() > height) {
            disputed = Math.max(disputed, needed());
        }
        reports.removeIf(report -> report.nanos() - beganNanos <= 0);
        add(height);
    }

    /** The greatest height that one node has reported and another has denied, or 0. */
    synchronized long disputed() {
        return disputed;
    }

    /** Ends the dispute about a height, because a node has proven it or none could. */
    synchronized void settle(long height) {
        if (disputed <= height) {
            disputed = 0;
        }
    }

    /** The greatest height that a read must still ask for, or 0. */
    synchronized long needed() {
        expire();
        return reports.isEmpty() ? 0 : reports.getFirst().height();
    }

    /** Like {@link #needed}, but the latest report counts however old it is. */
    synchronized long greatest() {
        return Math.max(needed(), latest);
    }

    private void expire() {
        long now = nanos.getAsLong();
        while (!reports.isEmpty() && now - reports.getFirst().nanos() > LIFETIME.toNanos()) {
            reports.removeFirst();
        }
    }
}
