package io.quorate.benchmarks.system;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Runs a task for each of several clusters or validators at the same time. */
final class Parallel {
    private Parallel() {}

    interface Task {
        void run(int index) throws IOException, InterruptedException;
    }

    /** Runs the task for each index below the count. If one fails, the others still finish. */
    static void run(int count, Task task) throws IOException, InterruptedException {
        List<Callable<Integer>> tasks = IntStream.range(0, count)
                .<Callable<Integer>>mapToObj(index -> () -> {
                    task.run(index);
                    return index;
                })
                .toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Integer> ended : threads.invokeAll(tasks)) {
                ended.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } finally {
            threads.shutdown();
        }
    }
}
