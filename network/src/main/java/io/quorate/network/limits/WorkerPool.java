package io.quorate.network.limits;

import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Threads that run the slices of a {@link Scheduler}. They start with its first task. Thread-safe. */
public final class WorkerPool implements AutoCloseable {
    private final String name;
    private final int size;
    private final Scheduler<Slice> scheduler;

    // guarded by this
    private final List<Thread> threads = new ArrayList<>();
    private boolean closed;

    /** Creates the only pool of an empty scheduler. */
    public WorkerPool(String name, int threads, Scheduler<Slice> scheduler) {
        this.name = name;
        this.size = threads;
        this.scheduler = scheduler;
        scheduler.onAdded(this::wake);
    }

    private void wake() {
        if (!tryWake()) {
            scheduler.poll().ifPresent(task -> task.dropped().run());
        }
    }

    private synchronized boolean tryWake() {
        while (!closed && threads.size() < size) {
            Thread thread = new Thread(this::work, name + "-" + threads.size());
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
        notify();
        return !closed;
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
        Optional<Scheduler.Task<Slice>> next = take();
        next.ifPresent(task -> {
            try {
                long begin = System.nanoTime();
                Runnable then = task.work().run();
                scheduler.charge(task.scope(), System.nanoTime() - begin);
                then.run();
            } catch (RuntimeException | Error e) {
                Thread self = Thread.currentThread();
                self.getUncaughtExceptionHandler().uncaughtException(self, e);
            }
        });
        return next.isPresent();
    }

    /** Waits for the next task; empty if the pool is closed. */
    private synchronized Optional<Scheduler.Task<Slice>> take() throws InterruptedException {
        while (!closed) {
            Optional<Scheduler.Task<Slice>> next = scheduler.poll();
            if (next.isPresent()) {
                if (!scheduler.isEmpty()) {
                    notify(); // another thread must watch for the end of the others' waits
                }
                return next;
            }
            TimeUnit.NANOSECONDS.timedWait(this, scheduler.nanosToNext());
        }
        return Optional.empty();
    }

    /** Interrupts the threads. From now on, adding a task drops the next one that is due. */
    @Override
    public synchronized void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
