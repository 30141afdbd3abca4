package io.quorate.node.runtime;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A daemon thread for periodic tasks. A task that throws is logged, and runs again at its next turn. */
record TimerThread(ScheduledExecutorService executor) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    static TimerThread named(String name) {
        return new TimerThread(Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        }));
    }

    /** Runs a task repeatedly, with this delay before each run. */
    void every(Duration delay, Runnable task) {
        var unused = executor.scheduleWithFixedDelay(
                () -> run(task), delay.toMillis(), delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Runs each task once, after this delay. */
    Executor delayed(Duration delay) {
        return task -> {
            var unused = executor.schedule(() -> run(task), delay.toMillis(), TimeUnit.MILLISECONDS);
        };
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error("a periodic task failed: {}", e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
