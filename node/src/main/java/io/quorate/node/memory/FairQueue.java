package io.quorate.node.memory;

import io.quorate.node.transport.AddressRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Schedules the tasks of many senders, such as peers or clients, by fair queueing. The sender whose tasks have cost least
 * is served next, so a sender delays another's task by at most that task's own cost and one task, however much it
 * sends. Senders of one network share
 * its turns, since one owner can have many of them.
 *
 * <p>The number of tasks and their bytes are limited. When the queue is full, the sender with the most in it loses its
 * newest task: that of the network with the most. Thread-safe.
 *
 * @param <K> identifies a sender
 */
public final class FairQueue<K> {
    private final int maxTasks;
    private final ByteBudget memory;
    private final Map<K, Backlog> senders = new HashMap<>();
    private final Map<Object, Network> networks = new HashMap<>();
    private int tasks;
    private long bytes;
    private long virtualTime;
    private long added;

    /** Creates an empty queue with these limits. It must be the only user of {@code memory}. */
    public FairQueue(int maxTasks, ByteBudget memory) {
        this.maxTasks = maxTasks;
        this.memory = memory;
    }

    /**
     * A task of a sender.
     *
     * @param cost cost of running the task, in any unit that all tasks share
     * @param bytes memory that the task uses until it is run or dropped
     * @param dropped runs instead of the task if the queue drops it
     */
    public record Task(long cost, long bytes, Runnable run, Runnable dropped) {}

    /** @param cost the task's cost for its sender, which grows with the senders of its network */
    private record Waiting(Task task, long cost, long finish, long number) {}

    /** What the senders of one network have in the queue. */
    private static final class Network {
        private int senders;
        private int tasks;
        private long bytes;
    }

    private static final class Backlog {
        private final Object range;
        private final Network network;
        private final Deque<Waiting> tasks = new ArrayDeque<>();
        private long bytes;
        private long finish;

        Backlog(Object range, Network network) {
            this.range = range;
            this.network = network;
            network.senders++;
        }
    }

    /**
     * Adds a task. If the queue is full, drops this task or others until the rest fits.
     *
     * @param range the sender's network
     * @return whether this task was kept
     */
    public boolean add(K from, AddressRange range, Task task) {
        return enqueue(from, range, task);
    }

    /** Adds a task of a sender that shares its turns with no other, because nobody can create such senders at will. */
    public boolean add(K from, Task task) {
        return enqueue(from, from, task);
    }

    private boolean enqueue(K from, Object range, Task task) {
        List<Task> victims = new ArrayList<>();
        synchronized (this) {
            Backlog own = senders.computeIfAbsent(
                    from, sender -> new Backlog(range, networks.computeIfAbsent(range, known -> new Network())));
            long cost = task.cost() * own.network.senders;
            own.finish = Math.max(virtualTime, own.finish) + cost;
            own.tasks.addLast(new Waiting(task, cost, own.finish, added++));
            count(own, 1, task.bytes());
            while (!memory.resize(bytes)) {
                victims.add(dropNewestOfLargest(true));
            }
            while (tasks > maxTasks) {
                victims.add(dropNewestOfLargest(false));
            }
        }
        victims.forEach(victim -> victim.dropped().run());
        return !victims.contains(task);
    }

    private Task dropNewestOfLargest(boolean byBytes) {
        Network fullest = networks.values().stream()
                .max(Comparator.comparingLong(network -> byBytes ? network.bytes : network.tasks))
                .orElseThrow();
        Backlog largest = senders.values().stream()
                .filter(sender -> sender.network == fullest)
                .max(Comparator.comparingLong(sender -> byBytes ? sender.bytes : sender.tasks.size()))
                .orElseThrow();
        Waiting newest = largest.tasks.removeLast();
        largest.finish -= newest.cost();
        return removed(largest, newest);
    }

    /** Removes and returns the next task to run. */
    public synchronized Optional<Task> next() {
        Optional<Backlog> first = senders.values().stream()
                .filter(sender -> !sender.tasks.isEmpty())
                .min(Comparator.comparingLong(
                                (Backlog sender) -> sender.tasks.getFirst().finish())
                        .thenComparingLong(sender -> sender.tasks.getFirst().number()));
        Optional<Task> task = first.map(sender -> {
            Waiting next = sender.tasks.removeFirst();
            virtualTime = Math.max(virtualTime, next.finish());
            return removed(sender, next);
        });
        // A late message may add a disconnected sender again, so idle ones must not stay.
        senders.values().removeIf(sender -> {
            boolean idle = sender.tasks.isEmpty() && (tasks == 0 || sender.finish <= virtualTime);
            if (idle) {
                leave(sender);
            }
            return idle;
        });
        return task;
    }

    private Task removed(Backlog from, Waiting waiting) {
        count(from, -1, -waiting.task().bytes());
        memory.resize(bytes);
        return waiting.task();
    }

    private void count(Backlog sender, int moreTasks, long moreBytes) {
        tasks += moreTasks;
        bytes += moreBytes;
        sender.bytes += moreBytes;
        sender.network.tasks += moreTasks;
        sender.network.bytes += moreBytes;
    }

    private void leave(Backlog sender) {
        if (--sender.network.senders == 0) {
            networks.remove(sender.range);
        }
    }

    /** Drops a disconnected sender's tasks, and forgets what they have cost. */
    public void forget(K sender) {
        Optional<Backlog> gone;
        synchronized (this) {
            gone = Optional.ofNullable(senders.remove(sender));
            gone.ifPresent(known -> {
                known.tasks.forEach(waiting -> removed(known, waiting));
                leave(known);
            });
        }
        gone.ifPresent(
                known -> known.tasks.forEach(waiting -> waiting.task().dropped().run()));
    }

    /** Number of senders that the queue knows. */
    synchronized int senders() {
        return senders.size();
    }

    /** Number of queued tasks. */
    synchronized int size() {
        return tasks;
    }
}
