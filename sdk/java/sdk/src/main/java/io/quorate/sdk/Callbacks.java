package io.quorate.sdk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Completes the futures of each log in their order, and so runs the program's callbacks, on threads that send nothing. Nobody can see what
 * a callback waits for, and it may be a later future. A thread that waits is therefore left behind, and another one takes over. Thread-safe.
 */
final class Callbacks {
    /** Patience is counted in ticks, which unlike a clock stand still while the whole process does. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A callback keeps its turn through a short wait, such as for a logger's lock. */
    private static final int WAITING_TICKS = 100;

    /** A thread that reads from a socket counts as running. */
    private static final int RUNNING_TICKS = 10_000;

    private final Executor threads;

    /** The logs that have a task which has not returned. This object guards all its state. */
    private final Map<String, Line> lines = new HashMap<>();

    private boolean isWatched;

    Callbacks(Executor threads) {
        this.threads = threads;
    }

    /** @param done runs when all these tasks have returned. There is at least one, and none throws */
    synchronized void run(String log, List<Runnable> tasks, Runnable done) {
        Line line = lines.computeIfAbsent(log, Line::new);
        AtomicInteger left = new AtomicInteger(tasks.size());
        for (Runnable task : tasks) {
            line.tasks.add(() -> {
                task.run();
                if (left.decrementAndGet() == 0) {
                    done.run();
                }
            });
        }
        if (!line.isServed) {
            line.start();
        }
        if (!isWatched) {
            threads.execute(this::watch);
            isWatched = true;
        }
    }

    private void watch() {
        do {
            LockSupport.parkNanos(TICK_NANOS);
        } while (tick());
    }

    /** Returns whether any task still awaits its turn. */
    private synchronized boolean tick() {
        isWatched = false; // in case no thread can be started, which ends the watch
        lines.values().forEach(Line::tick);
        isWatched = lines.values().stream().anyMatch(line -> !line.tasks.isEmpty());
        return isWatched;
    }

    private final class Line {
        private final String log;
        private final Deque<Runnable> tasks = new ArrayDeque<>();

        /** Whether a thread has the turn, or is starting to take it. */
        private boolean isServed;

        private Optional<Thread> turn = Optional.empty();
        private int leftBehind;

        // These belong to the task that has the turn.
        private int ticks;
        private int waitingTicks;

        Line(String log) {
            this.log = log;
        }

        void start() {
            threads.execute(this::serve);
            isServed = true;
            turn = Optional.empty();
        }

        private void serve() {
            synchronized (Callbacks.this) {
                turn = Optional.of(Thread.currentThread());
                ticks = 0;
                waitingTicks = 0;
            }
            for (Optional<Runnable> task = next(); task.isPresent(); task = next()) {
                task.get().run();
            }
        }

        private Optional<Runnable> next() {
            synchronized (Callbacks.this) {
                Optional<Runnable> task = Optional.empty();
                if (turn.filter(Thread.currentThread()::equals).isPresent()) {
                    ticks = 0;
                    waitingTicks = 0;
                    task = Optional.ofNullable(tasks.poll());
                    isServed = task.isPresent();
                    turn = isServed ? turn : Optional.empty();
                } else {
                    leftBehind--;
                }
                if (!isServed && leftBehind == 0) {
                    lines.remove(log);
                }
                return task;
            }
        }

        void tick() {
            if (turn.isEmpty() || tasks.isEmpty()) {
                return;
            }
            Thread.State state = turn.get().getState();
            ticks++;
            waitingTicks += state == Thread.State.RUNNABLE ? 0 : 1;
            // Once one callback waits, all later ones may wait for the same future, and must not add up their patience.
            boolean waitsToo = leftBehind > 0 && (state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING);
            if (waitsToo || waitingTicks > WAITING_TICKS || ticks > RUNNING_TICKS) {
                start();
                leftBehind++;
            }
        }
    }
}
