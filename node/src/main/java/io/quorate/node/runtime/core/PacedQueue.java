package io.quorate.node.runtime.core;

import io.quorate.node.memory.ByteBudget;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Runs tasks of many peers at a limited rate. Each task has a price, and runs when its peer has earned it. The rate is
 * divided equally among the networks whose peers have tasks, in each network among its hosts, and for each host among
 * its peers. So a peer with cheap tasks never waits for the expensive ones of others, and many keys or addresses earn no
 * more than one. What nobody needs is saved, up to a limit, and pays for the cheapest tasks first.
 *
 * <p>The number of tasks and their bytes are limited. When the queue is full, the peer with the most in it loses its
 * newest task. Thread-safe.
 */
final class PacedQueue {
    private static final double NANOS = 1e9;

    private final int maxTasks;
    private final ByteBudget memory;
    private final Pace pace;
    private final LongSupplier nanoClock;
    private final Map<PeerId, Backlog> peers = new HashMap<>();
    private int tasks;
    private long bytes;
    /** Without a limit until the first task comes: the pace is not known when the queue is created. */
    private double saved = Double.POSITIVE_INFINITY;

    private long earnedUntil;

    /**
     * The rate of all tasks together.
     *
     * @param perSecond what is earned in a second, in the unit of prices
     * @param saved maximum that is saved while there is nothing to do
     */
    record Pace(DoubleSupplier perSecond, DoubleSupplier saved) {}

    /**
     * A task of a peer.
     *
     * @param bytes memory that the task uses until it is run or dropped
     * @param dropped runs instead of the task if the queue drops it
     */
    record Task(double price, long bytes, Runnable run, Runnable dropped) {}

    private static final class Backlog {
        private final Origin origin;
        private final Deque<Task> tasks = new ArrayDeque<>();
        private long bytes;
        private double earned;

        Backlog(Origin origin) {
            this.origin = origin;
        }

        double missing() {
            return Math.max(0, tasks.getFirst().price() - earned);
        }
    }

    /** Creates an empty queue, with as much saved as there may be. It must be the only user of {@code memory}. */
    PacedQueue(int maxTasks, ByteBudget memory, Pace pace, LongSupplier nanoClock) {
        this.maxTasks = maxTasks;
        this.memory = memory;
        this.pace = pace;
        this.nanoClock = nanoClock;
        this.earnedUntil = nanoClock.getAsLong();
    }

    /** Adds a task. If the queue is full, drops this task or others until the rest fits. */
    void add(PeerId from, Origin origin, Task task) {
        List<Task> victims = new ArrayList<>();
        synchronized (this) {
            earn();
            Backlog own = peers.computeIfAbsent(from, peer -> new Backlog(origin));
            own.tasks.addLast(task);
            own.bytes += task.bytes();
            tasks++;
            bytes += task.bytes();
            while (!memory.resize(bytes)) {
                victims.add(dropNewestOfLargest(true));
            }
            while (tasks > maxTasks) {
                victims.add(dropNewestOfLargest(false));
            }
            notifyAll();
        }
        victims.forEach(victim -> victim.dropped().run());
    }

    private Task dropNewestOfLargest(boolean byBytes) {
        Map.Entry<PeerId, Backlog> largest = peers.entrySet().stream()
                .max(Comparator.comparingLong(peer ->
                        byBytes ? peer.getValue().bytes : peer.getValue().tasks.size()))
                .orElseThrow();
        return removed(
                largest.getKey(), largest.getValue(), largest.getValue().tasks.removeLast());
    }

    private Task removed(PeerId peer, Backlog from, Task task) {
        from.bytes -= task.bytes();
        tasks--;
        bytes -= task.bytes();
        memory.resize(bytes);
        if (from.tasks.isEmpty()) {
            peers.remove(peer);
            save(from.earned);
        }
        return task;
    }

    private void save(double amount) {
        saved = Math.min(pace.saved().getAsDouble(), saved + amount);
    }

    /** Hands out what was earned since the last call. */
    private void earn() {
        long now = nanoClock.getAsLong();
        double amount = (now - earnedUntil) / NANOS * pace.perSecond().getAsDouble();
        earnedUntil = now;
        save(peers.isEmpty() ? amount : 0);
        double burst = pace.saved().getAsDouble();
        // While no task is taken, the peers together must not put aside more than a burst.
        shares().forEach((peer, share) -> peer.earned =
                Math.min(peer.earned + amount * share, peer.tasks.getFirst().price() + burst * share));
    }

    /** The part of the rate that each peer with tasks earns. */
    private Map<Backlog, Double> shares() {
        Map<Backlog, Double> shares = new HashMap<>();
        var networks = groups(peers.values(), backlog -> backlog.origin.network());
        networks.values().forEach(network -> {
            var hosts = groups(network, backlog -> backlog.origin.host());
            hosts.values()
                    .forEach(host -> host.forEach(
                            backlog -> shares.put(backlog, 1.0 / networks.size() / hosts.size() / host.size())));
        });
        return shares;
    }

    private static <K> Map<K, List<Backlog>> groups(Iterable<Backlog> backlogs, Function<Backlog, K> by) {
        List<Backlog> all = new ArrayList<>();
        backlogs.forEach(all::add);
        return all.stream().collect(Collectors.groupingBy(by));
    }

    /** Removes and returns the cheapest task that can be paid now. */
    synchronized Optional<Task> poll() {
        earn();
        Optional<Map.Entry<PeerId, Backlog>> next = peers.entrySet().stream()
                .filter(peer -> peer.getValue().missing() <= saved)
                .min(Comparator.comparingDouble(peer -> peer.getValue().missing()));
        return next.map(peer -> {
            Backlog from = peer.getValue();
            saved -= from.missing();
            Task task = from.tasks.removeFirst();
            from.earned = Math.max(0, from.earned - task.price());
            return removed(peer.getKey(), from, task);
        });
    }

    /** Seconds until some task can be paid; empty if there is no task. */
    synchronized OptionalDouble secondsToNext() {
        earn();
        double rate = pace.perSecond().getAsDouble();
        return shares().entrySet().stream()
                .mapToDouble(peer -> Math.max(0, peer.getKey().missing() - saved) / (rate * peer.getValue()))
                .min();
    }

    /** Waits until a task can be paid, then removes and returns it. Empty if there is no task. */
    Optional<Task> take() throws InterruptedException {
        synchronized (this) {
            while (true) {
                Optional<Task> paid = poll();
                if (paid.isPresent() || tasks == 0) {
                    return paid;
                }
                double seconds = secondsToNext().orElseThrow();
                // At least a millisecond, since rounding could leave a tiny rest again and again.
                TimeUnit.MILLISECONDS.timedWait(this, 1 + (long) (1_000 * seconds));
            }
        }
    }

    /** Returns the price of a task, or a part of it, that was paid for nothing. */
    synchronized void refund(double amount) {
        save(amount);
    }

    /** Drops a disconnected peer's tasks. */
    void forget(PeerId peer) {
        Optional<Backlog> gone;
        synchronized (this) {
            earn();
            gone = Optional.ofNullable(peers.remove(peer));
            gone.ifPresent(known -> {
                tasks -= known.tasks.size();
                bytes -= known.bytes;
                memory.resize(bytes);
                save(known.earned);
            });
        }
        gone.ifPresent(known -> known.tasks.forEach(task -> task.dropped().run()));
    }

    /** Number of queued tasks. */
    synchronized int size() {
        return tasks;
    }
}
