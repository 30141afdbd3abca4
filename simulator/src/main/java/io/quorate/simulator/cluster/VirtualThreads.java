package io.quorate.simulator.cluster;

import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.Slice;
import io.quorate.protocol.mempool.BacklogLimit;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.scheduling.RangeServer;
import io.quorate.protocol.scheduling.VerificationQueues;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.check.VerificationCheck;
import io.quorate.simulator.check.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * The threads of one process of a node: an event loop, the workers of each queue, and the replica's thread. The queues
 * between them, and their limits, are those of a real node.
 */
final class VirtualThreads {
    private final World world;
    private final SimulatedNode node;
    private final Replica replica;
    private final VirtualCores cores;
    private final TransactionFilter filter;
    private final BacklogLimit backlog;
    private final PeerLimits limits;
    private final Inbox inbox;
    private final VerificationQueues queues;
    private final RangeServer ranges;
    private final VerificationCheck verification;
    private final List<Workers> workers = new ArrayList<>();
    private final Deque<Slice> unread = new ArrayDeque<>();
    private final List<Timer> dueTimers = new ArrayList<>();

    private boolean dispatching;
    private boolean eventLoopBusy;
    private boolean replicaBusy;
    private boolean replicaAwake;
    private boolean wakeScheduled;
    private boolean blocked;

    /** The threads of one queue. */
    private final class Workers {
        private final Scheduler<Slice> queue;
        private final int size;
        private int busy;
        private long wakeAt;

        Workers(Scheduler<Slice> queue, int size) {
            this.queue = queue;
            this.size = size;
        }

        boolean tryRun() {
            if (busy == size || queue.isEmpty()) {
                return false;
            }
            Optional<Scheduler.Task<Slice>> next = queue.poll();
            if (next.isEmpty()) {
                if (queue.nanosToNext() != Long.MAX_VALUE) {
                    wakeAfter(queue.nanosToNext() / 1_000 + 1);
                }
                return false;
            }
            busy++;
            run(next.get().work(), micros -> {
                busy--;
                queue.charge(next.get().scope(), 1_000 * micros);
            });
            return true;
        }

        private void wakeAfter(long micros) {
            long now = world.queue().now();
            if (wakeAt <= now || now + micros < wakeAt) {
                wakeAt = now + micros;
                node.after(micros, VirtualThreads.this::dispatch);
            }
        }
    }

    VirtualThreads(World world, SimulatedNode node, Replica replica, ReplicaPorts ports, Verifier verifier) {
        this.world = world;
        this.node = node;
        this.replica = replica;
        this.cores = node.cores();
        this.filter = new TransactionFilter(
                new GuardedApplication(cores.charging(world.application())), node.history(), node::hasFullDisk);
        this.limits = ports.limits();
        this.backlog = new BacklogLimit(
                World.MEMPOOL.transactions(),
                replica::backlog,
                filter::share,
                () -> 1_000 * world.queue().now());
        this.inbox = new Inbox(ports.limits().tree());
        this.queues = new VerificationQueues(
                new Ingress(verifier, node.keys().key()::equals, replica, filter),
                inbox,
                ports.limits(),
                () -> !node.isFullNode(),
                Transaction::size);
        this.ranges = new RangeServer(node.history(), replica::height, ports.network(), ports.limits());
        this.verification = new VerificationCheck(node.number(), replica);
        for (VerificationQueues.Lane lane : VerificationQueues.Lane.values()) {
            workers.add(
                    new Workers(queues.queue(lane), ports.limits().tree().size().verifierThreads()));
        }
        workers.add(new Workers(ranges.queue(), 1));
        inbox.onUrgent(this::wakeReplica);
    }

    VerificationQueues queues() {
        return queues;
    }

    BacklogLimit backlog() {
        return backlog;
    }

    /** A message arrives. */
    void receive(PeerId from, Message message) {
        if (message instanceof Message.TransactionsMessage && isIdle()) {
            verification.nothingWaits();
        }
        unread.add(() -> message instanceof Message.RangeRequest request
                ? () -> ranges.receive(from, request)
                : queues.receive(from, message));
        dispatch();
    }

    private boolean isIdle() {
        return !eventLoopBusy
                && inbox.isEmpty()
                && workers.stream().allMatch(each -> each.busy == 0 && each.queue.isEmpty());
    }

    /**
     * A client submits a transaction with a valid signature. As in the daemon, it is checked before the replica gets
     * it.
     */
    void submit(Verified<Transaction> verified) {
        Transaction transaction = verified.value();
        Optional<Rejection> rejection = filter.checkInclusion(
                        transaction, node.clock().at(world.queue().now()))
                .or(() -> backlog.check(transaction, 0))
                .or(() -> filter.checkAdmission(transaction));
        if (rejection.isPresent()) {
            world.clients().answered(node, transaction.id(), rejection);
            return;
        }
        replicaAwake = true;
        inbox.submit(new Input.Submitted(List.of(verified)));
        dispatch();
    }

    /** Gives the replica changes of connections, and events of the node itself. */
    void offer(List<Input> events) {
        replicaAwake = true;
        for (Input event : events) {
            if (event instanceof Input.Connected connected) {
                inbox.connected(limits.connection(connected.peer()), connected);
            } else if (event instanceof Input.Disconnected disconnected) {
                inbox.disconnected(disconnected);
            } else {
                inbox.offer(event);
            }
        }
        dispatch();
    }

    void fire(Timer timer) {
        dueTimers.add(timer);
        wakeReplica();
        dispatch();
    }

    /** The replica takes no step until {@link #unblock}. The other threads go on. */
    void block() {
        blocked = true;
    }

    boolean isBlocked() {
        return blocked;
    }

    void unblock() {
        blocked = false;
        offer(List.of());
    }

    /** On a busy machine the replica's thread wakes late, and the inputs that arrive meanwhile share a step. */
    private void wakeReplica() {
        if (node.hasBusyMachine() && !replicaAwake && !wakeScheduled) {
            wakeScheduled = true;
            node.after(node.nextWakeMicros(), () -> {
                wakeScheduled = false;
                offer(List.of());
            });
        }
    }

    /** Gives work to each thread that is free, until none can begin more at this moment. */
    private void dispatch() {
        if (dispatching) {
            return;
        }
        dispatching = true;
        try {
            while (node.runs(replica) && (tryRead() || tryStep() || tryWorkers())) {}
        } finally {
            dispatching = false;
        }
    }

    private boolean tryRead() {
        if (eventLoopBusy || unread.isEmpty()) {
            return false;
        }
        eventLoopBusy = true;
        run(unread.remove(), micros -> eventLoopBusy = false);
        return true;
    }

    private boolean tryWorkers() {
        for (Workers each : workers) {
            if (each.tryRun()) {
                return true;
            }
        }
        return false;
    }

    private boolean tryStep() {
        if (replicaBusy || blocked || (node.hasBusyMachine() && !replicaAwake)) {
            return false;
        }
        if (inbox.isEmpty() && dueTimers.isEmpty()) {
            replicaAwake = false;
            return false;
        }
        replicaBusy = true;
        run(this::step, micros -> replicaBusy = false);
        return true;
    }

    private Runnable step() {
        Epoch before = replica.epochSets().latest();
        node.steps()
                .runStep(
                        replica,
                        inputs -> inbox.takeStep(this::takeDueTimers, replica::longStepNanos, input -> {
                            verification.check(input);
                            inputs.accept(input);
                        }));
        return replica.epochSets().latest().isAfter(before) ? queues::onEpoch : () -> {};
    }

    private List<Timer> takeDueTimers() {
        List<Timer> taken = List.copyOf(dueTimers);
        dueTimers.clear();
        return taken;
    }

    /**
     * Runs a slice. When its time has passed, {@code ended} gets that time in microseconds, and the result is passed
     * on.
     */
    private void run(Slice slice, LongConsumer ended) {
        List<Runnable> results = new ArrayList<>(1);
        long micros;
        try {
            micros = cores.measure(() -> node.runGuarded(() -> results.add(slice.run())));
        } catch (Violation violation) {
            // The run goes on after a loss of agreement, to examine the fork.
            ended.accept(0);
            throw violation;
        }
        if (node.runs(replica)) {
            cores.occupy(micros, () -> {
                ended.accept(micros);
                results.forEach(Runnable::run);
                dispatch();
            });
        }
    }
}
