package io.quorate.simulator.fleet;

import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/** The threads on which several simulations run at once. */
final class ParallelRuns {
    private ParallelRuns() {}

    /**
     * Repeats a task on each of {@code jobs} threads while the condition holds, and returns when all have ended. The
     * first exception ends them all, and is passed on.
     */
    static void repeat(int jobs, BooleanSupplier keepRunning, Runnable task) throws InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(jobs);
        try {
            CompletionService<Boolean> workers = new ExecutorCompletionService<>(pool);
            for (int i = 0; i < jobs; i++) {
                var _ = workers.submit(() -> {
                    while (!pool.isShutdown() && keepRunning.getAsBoolean()) {
                        task.run();
                    }
                    return true;
                });
            }
            for (int i = 0; i < jobs; i++) {
                var _ = workers.take().get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException("a thread of the simulator has failed", e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }
}
