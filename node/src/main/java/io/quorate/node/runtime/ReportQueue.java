package io.quorate.node.runtime;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Takes the work of logs, metrics and health off the replica's thread. Reports run in order and one at a time, in
 * batches, so that no thread is woken for each. While one runs, the clocks of this class show the time of its event.
 *
 * <p>No report is dropped: if the queue is full, the thread that adds to it runs the reports itself. Thread-safe.
 */
final class ReportQueue implements AutoCloseable {
    /** How long the first report of a batch waits. */
    static final Duration DELAY = Duration.ofMillis(20);

    /** The memory that waiting reports may keep, in bytes. */
    static final long MAX_BYTES = 8 << 20;

    /** What each report counts, besides the data that it keeps. So at most 16,384 wait. */
    private static final long REPORT_BYTES = 512;

    private final Executor delayed;
    private final LongSupplier nanos;
    private final InstantSource wall;
    private final Queue<Report> reports = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final ReentrantLock running = new ReentrantLock();

    /** The time of the running report's event. Guarded by {@link #running}. */
    private long eventNanos;

    private record Report(long nanos, long bytes, Runnable task) {}

    /**
     * Creates an empty queue.
     *
     * @param delayed runs a task after {@link #DELAY}
     */
    ReportQueue(Executor delayed, LongSupplier nanos, InstantSource wall) {
        this.delayed = delayed;
        this.nanos = nanos;
        this.wall = wall;
    }

    /** Adds a report that keeps this many bytes of data in memory. */
    void add(long dataBytes, Runnable task) {
        Report report = new Report(nanos.getAsLong(), REPORT_BYTES + dataBytes, task);
        reports.add(report);
        if (bytes.addAndGet(report.bytes()) > MAX_BYTES) {
            flush();
        } else if (scheduled.compareAndSet(false, true)) {
            delayed.execute(() -> {
                scheduled.set(false);
                flush();
            });
        }
    }

    /** Runs the waiting reports on this thread, for a reader that must see every event so far. May read the store. */
    void flush() {
        running.lock();
        try {
            for (Report report = reports.poll(); report != null; report = reports.poll()) {
                bytes.addAndGet(-report.bytes());
                eventNanos = report.nanos();
                report.task().run();
            }
        } finally {
            running.unlock();
        }
    }

    /** The monotonic clock: within a report the time of its event, elsewhere the present. */
    long nanos() {
        return running.isHeldByCurrentThread() ? eventNanos : nanos.getAsLong();
    }

    /** The same for the wall clock. */
    Instant instant() {
        return wall.instant().minusNanos(running.isHeldByCurrentThread() ? nanos.getAsLong() - eventNanos : 0);
    }

    @Override
    public void close() {
        flush();
    }
}
