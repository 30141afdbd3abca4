package io.quorate.node.rpc;

import io.quorate.network.limits.WorkerPool;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.Slice;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The RPC's threads. A few run calls in fair turns, within {@link Resource#CALL_TIME}. One completes calls that waited
 * for finality, so that they do not queue behind new ones; its queue is bounded by the number of calls that may wait.
 * One runs timers and health checks, which are short.
 */
public final class Workers implements AutoCloseable {
    /** A caller would not wait longer, and its call would waste a slot. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    /** A request that has waited this long for a worker would leave too little of its caller's timeout to the chain. */
    static final Duration MAX_DELAY_UNDER_LOAD = Duration.ofSeconds(1);

    /** Fewer requests of a scope are no overload, even if they wait for a few slow calls. */
    static final int LONG_QUEUE = 64;

    private final Rate time;
    private final Capacity room;
    private final Scheduler<Slice> queue;
    private final WorkerPool calls;
    private final ThreadPoolExecutor completions;
    private final ScheduledThreadPoolExecutor timers;

    public Workers(int threads, int queued, LimitTree limits) {
        time = limits.rate(Resource.CALL_TIME);
        room = limits.capacity(Resource.QUEUED_CALLS, Limit.ofCallers(queued));
        // A call is charged only when it has ended, so long calls of one caller could otherwise occupy every thread.
        queue = Scheduler.limitedTo(Math.max(1, threads - 1), time::waitNanos);
        calls = new WorkerPool("rpc-call", threads, queue);
        completions =
                new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), named("rpc-completion"));
        // If the end of a maintenance task started this thread, it would inherit a low priority.
        completions.prestartCoreThread();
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
     * Does the same as {@link #run} for a new request, and also refuses it if its scope sends more than the workers take. Nothing has been
     * spent on it yet, so this is the cheapest place to shed load.
     */
    public void admit(ResourceScope from, Runnable request, Runnable refuse) {
        long deadline = time.nanos() + time.waitNanos(from) + MAX_DELAY_UNDER_LOAD.toNanos();
        Runnable unlessLate = () -> {
            if (time.nanos() - deadline > 0 && room.used(from) >= LONG_QUEUE) {
                room.countRefusal(from);
                refuse.run();
            } else {
                request.run();
            }
        };
        run(from, unlessLate, refuse);
    }

    /**
     * Queues a call, which is delayed while its scope is in debt.
     *
     * @param refuse runs instead of the call, on any thread, if the queue drops it or the delay is too long
     */
    public void run(ResourceScope from, Runnable call, Runnable refuse) {
        queue(from, call, refuse, queue::add);
    }

    /** Does the same for a step of a call, and drops it from the queue once the call has its answer, since nobody pays for its memory then. */
    public void runUntil(CompletableFuture<?> answer, ResourceScope from, Runnable step, Runnable refuse) {
        queue(from, step, refuse, task -> {
            Runnable cancel = queue.addCancellable(task);
            var _ = answer.whenComplete((done, failure) -> cancel.run());
        });
    }

    /** Does the same for the rest of a batch, which goes before the other calls of its scope. */
    public void resume(ResourceScope from, Runnable rest, Runnable refuse) {
        queue(from, rest, refuse, queue::resume);
    }

    private void queue(ResourceScope from, Runnable call, Runnable refuse, Consumer<Scheduler.Task<Slice>> add) {
        // Refusals are charged too, since a client can cause any number of them.
        Runnable refused = () -> time.run(from, refuse);
        if (time.waitNanos(from) > MAX_DELAY.toNanos()) {
            refused.run();
            return;
        }
        long deadline = time.nanos() + MAX_DELAY.toNanos();
        Slice whole = () -> {
            try {
                time.run(from, time.nanos() - deadline > 0 ? refuse : call);
            } finally {
                queue.endTurn(from);
            }
            return () -> {};
        };
        add.accept(new Scheduler.Task<>(from, room, 1, whole, refused));
    }

    /**
     * Completes a call that waited, to keep the calling thread free; on that thread only if the workers are stopped.
     */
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
        calls.close();
        completions.shutdownNow();
        timers.shutdownNow();
    }
}
