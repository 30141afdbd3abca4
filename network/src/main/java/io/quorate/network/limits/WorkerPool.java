package io.quorate.network.limits;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Threads behind a {@link FairQueue}. Waiting tasks are leased from a {@link Capacity}, so a full queue drops those of
 * the largest scope. The tasks of a scope that has to wait for a {@link Rate} stay in the queue, and take no thread
 * from others. Thread-safe.
 */
public final class WorkerPool implements AutoCloseable {
    private final String name;
    private final int size;
    private final Capacity room;
    private final ToLongFunction<ResourceScope> waitNanos;

    // guarded by this
    private final FairQueue<Queued> queue = new FairQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private long shortestWait;
    private boolean closed;

    /**
     * A task of a scope.
     *
     * @param cost of running it, in any unit that all tasks of the pool share
     * @param size what it holds of the pool's capacity while it waits
     * @param dropped runs instead of it if there is no room, on any thread
     */
    public record Task(ResourceScope scope, long cost, long size, Runnable run, Runnable dropped) {}

    private final class Queued {
        private final Task task;
        private final Lease lease;
        private boolean inQueue;
        /** Whether it was taken by a thread, or dropped. */
        private boolean ended;

        Queued(Task task) {
            this.task = task;
            this.lease = room.open(task.scope(), () -> drop(this));
        }
    }

    /**
     * Creates a pool, whose threads start with its first task.
     *
     * @param waitNanos how long the tasks of a scope have to wait; they charge for themselves
     */
    public WorkerPool(String name, int threads, Capacity room, ToLongFunction<ResourceScope> waitNanos) {
        this.name = name;
        this.size = threads;
        this.room = room;
        this.waitNanos = waitNanos;
    }

    /** Queues a task. Never blocks. */
    public void add(Task task) {
        Queued queued = new Queued(task);
        if (!queued.lease.tryReserve(task.size()) || !enqueue(queued)) {
            drop(queued);
        }
    }

    private synchronized boolean enqueue(Queued queued) {
        if (closed || queued.ended) {
            return false;
        }
        queue.add(queued.task.scope(), queued.task.cost(), queued);
        queued.inQueue = true;
        while (threads.size() < size) {
            Thread thread = new Thread(this::work, name + "-" + threads.size());
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
        notify();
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

    private void work() {
        try {
            while (runNext()) {}
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the pool is closed
        }
    }

    /** A method of its own, so that a thread that waits does not keep its last task in memory. */
    private boolean runNext() throws InterruptedException {
        Optional<Queued> next = take();
        next.ifPresent(queued -> {
            queued.lease.close();
            try {
                queued.task.run().run();
            } catch (RuntimeException | Error e) {
                Thread self = Thread.currentThread();
                self.getUncaughtExceptionHandler().uncaughtException(self, e);
            }
        });
        return next.isPresent();
    }

    /** Waits for the next task; empty if the pool is closed. */
    private synchronized Optional<Queued> take() throws InterruptedException {
        while (!closed) {
            shortestWait = Long.MAX_VALUE;
            Optional<Queued> next = queue.poll(this::mayGoOn);
            if (next.isPresent()) {
                next.get().ended = true;
                if (!queue.isEmpty()) {
                    notify(); // another thread must watch for the end of the others' waits
                }
                return next;
            }
            if (queue.isEmpty()) {
                wait();
            } else {
                TimeUnit.NANOSECONDS.timedWait(this, shortestWait);
            }
        }
        return Optional.empty();
    }

    private boolean mayGoOn(ResourceScope scope) {
        long wait = waitNanos.applyAsLong(scope);
        shortestWait = Math.min(shortestWait, wait);
        return wait == 0;
    }

    /** Interrupts the threads. Tasks that wait are neither run nor reported as dropped. */
    @Override
    public synchronized void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
