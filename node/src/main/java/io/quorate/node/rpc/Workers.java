package io.quorate.node.rpc;

import io.quorate.node.memory.ByteBudget;
import io.quorate.node.memory.FairQueue;
import io.quorate.node.transport.Origin;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The RPC's threads. A few run calls from a bounded fair queue. One completes calls that waited for finality, so that
 * they do not queue behind new ones; its queue is bounded by the number of calls that may wait. One runs timers and
 * health checks, which are short.
 */
public final class Workers implements AutoCloseable {
    private final FairQueue<Origin> waiting;
    private final ThreadPoolExecutor calls;
    private final ThreadPoolExecutor completions;
    private final ScheduledThreadPoolExecutor timers;

    public Workers(int threads, int queued) {
        waiting = new FairQueue<>(queued, new ByteBudget(0));
        // Each task here runs the next waiting call. If the queue is full, it has a task for each of them already.
        calls = new ThreadPoolExecutor(
                threads, threads, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(queued), named("rpc-call"));
        calls.allowCoreThreadTimeOut(true);
        completions =
                new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), named("rpc-completion"));
        timers = new ScheduledThreadPoolExecutor(1, named("rpc-timer"));
        timers.setRemoveOnCancelPolicy(true);
    }

    private static ThreadFactory named(String name) {
        AtomicInteger number = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, name + "-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    /**
     * Queues a call of a client. If the queue is full, the newest call of the client with the most queued calls is
     * dropped.
     *
     * @param refuse runs instead of the call if it is dropped, on any thread
     */
    public void run(Origin from, Runnable call, Runnable refuse) {
        if (waiting.add(from, from.network(), new FairQueue.Task(1, 0, call, refuse))
                && !execute(
                        calls, () -> waiting.next().ifPresent(next -> next.run().run()))
                && calls.isShutdown()) {
            waiting.next().ifPresent(next -> next.dropped().run()); // the server is closing
        }
    }

    /** Completes a call that waited, to keep the calling thread free; on that thread only if the workers are stopped. */
    public void finish(Runnable completion) {
        if (!execute(completions, completion)) {
            completion.run();
        }
    }

    /**
     * Runs a short task without queueing behind calls.
     *
     * @throws RejectedExecutionException if the threads are stopped
     */
    public void runShort(Runnable task) {
        timers.execute(task);
    }

    private static boolean execute(Executor executor, Runnable task) {
        try {
            executor.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /**
     * Runs a short task after a delay. Cancel it when it is no longer needed.
     *
     * @throws RejectedExecutionException if the threads are stopped
     */
    public ScheduledFuture<?> after(Duration time, Runnable task) {
        return timers.schedule(task, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        calls.shutdownNow();
        completions.shutdownNow();
        timers.shutdownNow();
    }
}
