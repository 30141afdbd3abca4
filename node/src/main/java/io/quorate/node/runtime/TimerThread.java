package io.quorate.node.runtime;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A daemon thread for periodic and delayed tasks. A task that throws is logged, and runs again at its next turn. */
record TimerThread(ScheduledExecutorService executor) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    static TimerThread named(String name) {
        ThreadFactory daemon = task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
        // Other threads may still hand over tasks while the node stops.
        return new TimerThread(new ScheduledThreadPoolExecutor(1, daemon, new ThreadPoolExecutor.DiscardPolicy()));
    }

    /** Runs a task repeatedly, with this delay before each run. */
    void every(Duration delay, Runnable task) {
        var _ = executor.scheduleWithFixedDelay(
                () -> run(task), delay.toMillis(), delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Runs each task once, after this delay. */
    Executor delayed(Duration delay) {
        return task -> {
            var _ = executor.schedule(() -> run(task), delay.toMillis(), TimeUnit.MILLISECONDS);
        };
    }

    /**
     * Returns an action that requests a run of the task after this delay. The requests that are made until the run
     * begins share it, so the task runs at most once in each delay, and never without a request. The action is
     * thread-safe.
     */
    Runnable onRequest(Duration delay, Runnable task) {
        AtomicBoolean requested = new AtomicBoolean();
        Executor later = delayed(delay);
        return () -> {
            if (requested.compareAndSet(false, true)) {
                later.execute(() -> {
                    requested.set(false);
                    task.run();
                });
            }
        };
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            // A task that is under way when the node stops may find the store closed.
            if (!executor.isShutdown()) {
                LOG.error("a background task failed: {}", e.getMessage(), e);
            }
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
