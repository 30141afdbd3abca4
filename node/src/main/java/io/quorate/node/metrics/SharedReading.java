package io.quorate.node.metrics;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Coalesces requests for a value that anybody may ask for, such as the metrics: all that arrive before a read begins
 * share its result. Thread-safe.
 */
public final class SharedReading<T> {
    /** A reading is followed by a pause that is this many times as long. So callers get about a fifth of a core. */
    private static final int PAUSE_FACTOR = 4;

    private static final long MAX_PAUSE_NANOS = 200_000_000;

    private final Executor thread;
    private final Supplier<T> source;
    private Optional<CompletableFuture<T>> next = Optional.empty();

    /** How long to wait before the next reading, and from when. Only the reading thread uses these. */
    private long pauseNanos;

    private long pausedAt;

    /** @param thread takes the readings, one at a time */
    public SharedReading(Executor thread, Supplier<T> source) {
        this.thread = thread;
        this.source = source;
    }

    /**
     * A reading from a moment after this call. Callers share it, and must not change it.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the thread has stopped
     */
    public synchronized CompletableFuture<T> next() {
        CompletableFuture<T> shared = next.orElseGet(() -> CompletableFuture.supplyAsync(this::read, thread));
        next = Optional.of(shared);
        return shared.copy();
    }

    private T read() {
        LockSupport.parkNanos(Math.min(pauseNanos, pausedAt + pauseNanos - System.nanoTime()));
        synchronized (this) {
            next = Optional.empty();
        }
        long start = System.nanoTime();
        T reading = source.get();
        pausedAt = System.nanoTime();
        pauseNanos = Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (pausedAt - start));
        return reading;
    }
}
