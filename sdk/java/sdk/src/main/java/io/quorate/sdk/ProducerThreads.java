package io.quorate.sdk;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads of a {@link Producer}, which send or run callbacks. They are no daemons, so a program that ends without closing its client still
 * sends its entries. They end after a second without work. Thread-safe.
 */
final class ProducerThreads implements Executor {
    @SuppressWarnings("HashKeys") // threads are hashed by identity
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    private final ThreadPoolExecutor pool =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), this::create);

    private Thread create(Runnable work) {
        threads.removeIf(earlier -> earlier.getState() == Thread.State.TERMINATED);
        Thread thread = new Thread(work, "quorate-client-producer");
        thread.setDaemon(false);
        threads.add(thread);
        return thread;
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    boolean includeCurrent() {
        return threads.contains(Thread.currentThread());
    }

    /** Waits until all have ended, unless the time is over or this thread is interrupted. The pool stays open for the futures that are incomplete then. */
    void stop(TimeLimit limit) {
        pool.setKeepAliveTime(0, TimeUnit.SECONDS);
        try {
            while (limit.nanosLeft() > 0 && threads.stream().anyMatch(Thread::isAlive)) {
                for (Thread thread : threads) {
                    TimeUnit.NANOSECONDS.timedJoin(thread, limit.nanosLeft());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
