package io.quorate.simulator.fleet;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/** The threads on which several simulations run at once. */
final class ParallelRuns {
    private ParallelRuns() {}

    /** Repeats a task on each of {@code jobs} threads while the condition holds, and returns when all have ended. */
    static void repeat(int jobs, BooleanSupplier keepRunning, Runnable task) throws InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(jobs);
        try {
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < jobs; i++) {
                workers.add(pool.submit(() -> {
                    while (!pool.isShutdown() && keepRunning.getAsBoolean()) {
                        task.run();
                    }
                }));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a thread of the simulator has failed", e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }
}
