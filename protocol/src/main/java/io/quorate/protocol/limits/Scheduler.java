package io.quorate.protocol.limits;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A {@link FairQueue} in which scopes get equal time (network.md, Scheduling). Waiting tasks are leased from a {@link
 * Capacity}, so a full queue drops those of the largest scope. The tasks of a scope that has to wait for a {@link Rate}
 * stay in the queue, and take no worker from others. Thread-safe; no method blocks.
 */
public final class Scheduler<T> {
    /** A turn costs at most this much, so that a pause of the machine does not put the scope that met it far behind. */
    public static final long MAX_TURN_NANOS = 4 * Slice.NANOS;

    /** A turn costs this much in advance, so that workers that poll at the same time serve different scopes. */
    private static final long MIN_TURN_NANOS = 50_000;

    private static final int ANY_NUMBER = Integer.MAX_VALUE;

    private final ToLongFunction<Task<T>> waitNanos;
    private final int turnsOfAScope;
    private volatile Runnable onAdded = () -> {};

    // guarded by this
    private final FairQueue<Queued> queue = new FairQueue<>();
    /** If their number is limited, the turns that have not ended: at most one for each worker. */
    private final List<ResourceScope> running = new ArrayList<>();

    private long shortestWait = Long.MAX_VALUE;

    /**
     * The work of a scope.
     *
     * @param size what it holds of {@code room} while it waits
     * @param dropped runs if there is no room for it, or it is evicted later; may run on any thread
     */
    public record Task<T>(ResourceScope scope, Capacity room, long size, T work, Runnable dropped) {}

    private final class Queued {
        private final Task<T> task;
        private final Lease lease;
        private boolean inQueue;
        /** Whether it was taken or dropped. */
        private boolean ended;

        Queued(Task<T> task) {
            this.task = task;
            this.lease = task.room().open(task.scope(), () -> drop(this));
        }
    }

    /** Creates a scheduler in which no scope has to wait for a rate. */
    public Scheduler() {
        this(scope -> 0);
    }

    /** @param waitNanos how long the tasks of a scope have to wait for a rate, which the tasks charge themselves */
    public Scheduler(ToLongFunction<ResourceScope> waitNanos) {
        this(task -> waitNanos.applyAsLong(task.scope()), ANY_NUMBER);
    }

    private Scheduler(ToLongFunction<Task<T>> waitNanos, int turnsOfAScope) {
        this.waitNanos = waitNanos;
        this.turnsOfAScope = turnsOfAScope;
    }

    /** Creates a scheduler in which the next task of a scope waits for {@link #endTurn}, so that tasks end in order. */
    public static <T> Scheduler<T> serial(ToLongFunction<ResourceScope> waitNanos) {
        return limitedTo(1, waitNanos);
    }

    /** Creates a scheduler in which a scope has at most this many turns for which {@link #endTurn} was not called yet. */
    public static <T> Scheduler<T> limitedTo(int turns, ToLongFunction<ResourceScope> waitNanos) {
        return new Scheduler<>(task -> waitNanos.applyAsLong(task.scope()), turns);
    }

    /** Creates a scheduler in which the first task of a scope decides how many nanoseconds that scope has to wait. */
    public static <T> Scheduler<T> waitingFor(ToLongFunction<Task<T>> waitNanos) {
        return new Scheduler<>(waitNanos, ANY_NUMBER);
    }

    /** Lets the next task of a scope be taken. It wakes no worker, because the calling one polls next. */
    public synchronized void endTurn(ResourceScope scope) {
        running.remove(scope);
    }

    /** Sets the action that wakes a worker. It runs on the thread that has added a task. */
    public void onAdded(Runnable wake) {
        onAdded = wake;
    }

    /** Queues a task after the others of its scope. Returns false if it was dropped. */
    public boolean add(Task<T> task) {
        return add(new Queued(task), false);
    }

    /** Does the same, and returns an action that drops the task if it is still waiting. */
    public Runnable addCancellable(Task<T> task) {
        Queued queued = new Queued(task);
        add(queued, false);
        return () -> drop(queued);
    }

    /** Queues the rest of a task before the others of its scope. Returns false if it was dropped. */
    public boolean resume(Task<T> task) {
        return add(new Queued(task), true);
    }

    private boolean add(Queued queued, boolean first) {
        if (!queued.lease.tryReserve(queued.task.size()) || !enqueue(queued, first)) {
            drop(queued);
            return false;
        }
        onAdded.run();
        return true;
    }

    private synchronized boolean enqueue(Queued queued, boolean first) {
        if (queued.ended) {
            return false;
        }
        if (first) {
            queue.addFirst(queued.task.scope(), MIN_TURN_NANOS, queued);
        } else {
            queue.add(queued.task.scope(), MIN_TURN_NANOS, queued);
        }
        queued.inQueue = true;
        return true;
    }

    private void drop(Queued queued) {
        synchronized (this) {
            if (queued.ended) {
                return;
            }
            queued.ended = true;
            if (queued.inQueue) {
                queue.remove(queued.task.scope(), queued);
            }
        }
        queued.lease.close();
        queued.task.dropped().run();
    }

    /** Removes the next task of the scopes that do not have to wait. */
    public Optional<Task<T>> poll() {
        return poll(task -> true);
    }

    /** Does the same, and also passes over the scopes whose first task is not {@code ready}. */
    public synchronized Optional<Task<T>> poll(Predicate<Task<T>> ready) {
        shortestWait = Long.MAX_VALUE;
        if (queue.isEmpty()) {
            return Optional.empty();
        }
        Optional<Queued> next = queue.poll(queued -> ready.test(queued.task) && mayGoOn(queued.task));
        if (next.isEmpty()) {
            return Optional.empty();
        }
        next.get().ended = true;
        next.get().lease.close();
        if (turnsOfAScope != ANY_NUMBER) {
            running.add(next.get().task.scope());
        }
        return Optional.of(next.get().task);
    }

    private boolean mayGoOn(Task<T> task) {
        long wait = Collections.frequency(running, task.scope()) >= turnsOfAScope
                ? Long.MAX_VALUE
                : waitNanos.applyAsLong(task);
        shortestWait = Math.min(shortestWait, wait);
        return wait == 0;
    }

    /**
     * After a poll that found nothing, returns the nanoseconds until a task may be due; {@link Long#MAX_VALUE} if none
     * waits.
     */
    public synchronized long nanosToNext() {
        return shortestWait;
    }

    /** Charges a scope for the time that its turn has taken, including any wait for the disk. */
    public synchronized void charge(ResourceScope scope, long nanos) {
        if (nanos > MIN_TURN_NANOS) {
            queue.charge(scope, Math.min(nanos, MAX_TURN_NANOS) - MIN_TURN_NANOS);
        }
    }

    public synchronized boolean isEmpty() {
        return queue.isEmpty();
    }
}
