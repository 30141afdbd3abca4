package io.quorate.protocol.scheduling;

import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Queues the inputs of the replica, and divides them into steps (network.md, Scheduling). Steps of consensus inputs
 * alternate with steps of bulk inputs, and in both the senders take turns. Adding never waits for the replica.
 *
 * <p>When the memory for waiting messages is full, the sender that holds the most loses an input. Lost votes and
 * certificates are repaired (consensus.md, Repair), and transactions are repeated. Thread-safe, but
 * only the replica's thread may take steps.
 */
public final class Inbox {
    /** The weight of the inputs of a bulk step: as many transactions as one message or one client's batch holds. */
    public static final int BULK_PER_STEP = Limits.MAX_FORWARDED;

    /** The most inputs, or their weight, of a step that is {@linkplain #takeStep prolonged}: as much as a step commits. */
    static final int PER_LONG_STEP = 10_000;

    /**
     * More inputs in a consensus step would delay the votes that its first inputs cause. With fewer than a set has validators, a node's first
     * status would omit connections that are open already, and its peers would relay the messages of all those validators to it.
     */
    static final int CONSENSUS_PER_STEP = 1_024;

    /** Several views' worth, so that an honest validator's inputs rarely wait for a further step. */
    static final int CONSENSUS_PER_SENDER = 32;

    /** A waiting message counts at least this much, which bounds the length of a queue. */
    static final long MIN_QUEUED_BYTES = 2_048;

    private static final int OWN_CAPACITY = 65_536;

    private final LimitTree limits;
    private final Capacity consensusRoom;
    private final Capacity bulkRoom;
    private final Scheduler<Item> consensus = new Scheduler<>();
    private final Scheduler<Item> bulk = new Scheduler<>();
    private volatile Runnable wake = () -> {};

    // guarded by this
    private final Deque<Input> own = new ArrayDeque<>();
    private final ConnectionChanges connections = new ConnectionChanges();
    private long bulkTaken;
    private long maxBulkBeforeProposal;
    private long dropped;

    // used only by the replica's thread
    private boolean bulkIsNext;
    /** The senders that had a turn in the last consensus step, with the time that they were charged. */
    private Map<ResourceScope, Long> lastStep = Collections.emptyMap();

    /** @param bulkBefore the value of {@link #bulkTaken} when the input arrived */
    private record Item(Input input, long bulkBefore) {}

    public Inbox(LimitTree limits) {
        this.limits = limits;
        this.consensusRoom = limits.capacity(Resource.CONSENSUS_QUEUE);
        this.bulkRoom = limits.capacity(Resource.BULK_QUEUE);
    }

    /**
     * Sets the action that wakes the replica. An input that is not urgent does not run it, and waits for the next step.
     */
    public void onUrgent(Runnable action) {
        wake = action;
    }

    /** Adds a new connection, which waits for a turn of its sender. It is never dropped while it stays open. */
    public void connected(ResourceScope connection, Input.Connected input) {
        Scheduler<Item> lane = connection.isReserved() ? consensus : bulk;
        synchronized (this) {
            // A task that takes no room is neither refused nor evicted.
            var turn = new Scheduler.Task<>(connection, consensusRoom, 0, new Item(input, bulkTaken), () -> {});
            connections.connected(input, lane.addCancellable(turn));
        }
        wake.run();
    }

    /**
     * Adds the end of a connection. It waits for no turn, or a sender could make the replica keep any number of its
     * former connections. The replica gets it only if the beginning has had a turn.
     */
    public void disconnected(Input.Disconnected input) {
        synchronized (this) {
            connections.disconnected(input);
        }
        wake.run();
    }

    /** Adds an event that no peer can cause, such as a signer's answer; false if it was dropped. */
    public boolean offer(Input input) {
        if (input instanceof Input.Connected || input instanceof Input.Disconnected) {
            throw new IllegalArgumentException("not an event of the node itself: " + input);
        }
        boolean room;
        synchronized (this) {
            room = own.size() < OWN_CAPACITY && own.add(input);
            dropped += room ? 0 : 1;
        }
        wake.run();
        return room;
    }

    /**
     * Adds transactions of this node's clients, who together are one sender; false if they were dropped. They are never
     * evicted.
     */
    public boolean submit(Input.Submitted input) {
        return add(bulk, bulkRoom, ResourceScope.LOCAL, MIN_QUEUED_BYTES, input);
    }

    /** Adds an input that came over a peer's connection and takes this much memory; false if it was dropped. */
    boolean offer(ResourceScope connection, Input input, long bytes) {
        boolean isBulk =
                !connection.isReserved() || (input instanceof Input.Received received && isBulk(received.message()));
        return isBulk
                ? add(bulk, bulkRoom, connection, bytes, input)
                : add(consensus, consensusRoom, connection, bytes, input);
    }

    private static boolean isBulk(Message message) {
        return switch (message.kind()) {
            case PROPOSAL,
                    COMPACT_PROPOSAL,
                    BLOCK_TRANSACTIONS,
                    VOTE,
                    CERTIFICATE,
                    STATUS,
                    VOTE_REQUEST,
                    EVIDENCE,
                    HISTORY_REQUEST,
                    SNAPSHOT -> false;
            case TRANSACTIONS, BLOCK_REQUEST, RANGE_REQUEST, BLOCK_RESPONSE, HISTORY_RESPONSE -> true;
        };
    }

    private boolean add(Scheduler<Item> lane, Capacity room, ResourceScope scope, long bytes, Input input) {
        boolean added;
        // The lock keeps bulk work from being counted against an input that is not in its lane yet.
        synchronized (this) {
            added = lane.add(new Scheduler.Task<>(scope, room, bytes, new Item(input, bulkTaken), this::countDropped));
        }
        // A full queue may contain only inputs that were not urgent.
        if (!added || !(input instanceof Input.Received received) || received.isUrgent()) {
            wake.run();
        }
        return added;
    }

    private synchronized void countDropped() {
        dropped++;
    }

    /**
     * Passes the inputs of the next step to the replica. Call this if the inbox is not empty or a timer is due.
     *
     * @param dueTimers removes the timers that are due. Only a consensus step calls it
     * @param longStepNanos for how long a step goes on beyond its usual limits, if that is more than one turn. It may change with each input
     */
    public void takeStep(Supplier<List<Timer>> dueTimers, LongSupplier longStepNanos, Consumer<Input> replica) {
        if (!bulkIsNext || bulk.isEmpty()) {
            List<Timer> timers = dueTimers.get();
            if (!timers.isEmpty() || hasOwn() || !consensus.isEmpty()) {
                // Inputs come before timers: after a stall, a proposal that has arrived must not be nullified.
                takeConsensus(longStepNanos, replica);
                timers.forEach(timer -> replica.accept(new Input.Fired(timer)));
                bulkIsNext = true;
                return;
            }
        }
        takeBulk(longStepNanos, replica);
        bulkIsNext = false;
    }

    private void takeConsensus(LongSupplier longStepNanos, Consumer<Input> replica) {
        Map<ResourceScope, Long> used = new LinkedHashMap<>();
        takeOwn().forEach(replica);
        int taken = 0;
        long elapsed = 0;
        while (!consensus.isEmpty()) {
            Optional<Scheduler.Task<Item>> next =
                    taken < CONSENSUS_PER_STEP ? consensus.poll(task -> hasTimeLeft(used, task)) : Optional.empty();
            if (next.isEmpty() && goesOn(taken, elapsed, longStepNanos)) {
                next = consensus.poll();
            }
            if (next.isEmpty()) {
                break;
            }
            measureWait(next.get());
            long nanos = run(consensus, next.get(), replica);
            used.merge(
                    next.get().scope().parent(),
                    Math.max(nanos, Scheduler.MAX_TURN_NANOS / CONSENSUS_PER_SENDER),
                    Long::sum);
            taken++;
            elapsed += nanos;
        }
        lastStep = used;
    }

    private static boolean goesOn(int taken, long elapsed, LongSupplier longStepNanos) {
        return taken < PER_LONG_STEP && longStepNanos.getAsLong() > Math.max(elapsed, Scheduler.MAX_TURN_NANOS);
    }

    private static boolean hasTimeLeft(Map<ResourceScope, Long> used, Scheduler.Task<Item> task) {
        return used.getOrDefault(task.scope().parent(), 0L) < Scheduler.MAX_TURN_NANOS;
    }

    /**
     * Measures how much other senders delay a proposal, so one that has waited behind its own sender's inputs does not
     * count.
     */
    private synchronized void measureWait(Scheduler.Task<Item> task) {
        if (task.work().input() instanceof Input.Received received
                && received.message() instanceof Message.ProposalMessage
                && hasTimeLeft(lastStep, task)) {
            maxBulkBeforeProposal =
                    Math.max(maxBulkBeforeProposal, bulkTaken - task.work().bulkBefore());
        }
    }

    private void takeBulk(LongSupplier longStepNanos, Consumer<Input> replica) {
        int taken = 0;
        long nanos = 0;
        while (!bulk.isEmpty()) {
            int left = nanos < Scheduler.MAX_TURN_NANOS ? BULK_PER_STEP - taken : 0;
            Optional<Scheduler.Task<Item>> next =
                    bulk.poll(task -> weight(task.work().input()) <= left);
            boolean isProlonged = next.isEmpty();
            if (isProlonged && goesOn(taken, nanos, longStepNanos)) {
                next = bulk.poll();
            }
            if (next.isEmpty()) {
                return;
            }
            int weight = weight(next.get().work().input());
            taken += weight;
            synchronized (this) {
                bulkTaken += isProlonged ? 0 : weight;
            }
            nanos += run(bulk, next.get(), replica);
        }
    }

    /** Passes one input to the replica, and returns the nanoseconds for which its sender is charged. */
    private long run(Scheduler<Item> lane, Scheduler.Task<Item> task, Consumer<Input> replica) {
        Input input = task.work().input();
        List<Input> events;
        Optional<Input.Connected> opened;
        synchronized (this) {
            events = takeOwn();
            // The replica must learn of a connection before it gets that peer's messages, whichever lane they are in.
            opened = peerOf(input).flatMap(connections::takeOpened);
        }
        events.forEach(replica);
        long begin = limits.nanos();
        opened.ifPresent(replica);
        if (!(input instanceof Input.Connected)) {
            replica.accept(input);
        }
        long nanos = limits.nanos() - begin;
        lane.charge(task.scope(), nanos);
        return nanos;
    }

    private static Optional<PeerId> peerOf(Input input) {
        if (input instanceof Input.Received received) {
            return Optional.of(received.from());
        }
        return input instanceof Input.Connected connected ? Optional.of(connected.peer()) : Optional.empty();
    }

    /** Removes the inputs that wait for no turn. */
    private synchronized List<Input> takeOwn() {
        if (!hasOwn()) {
            return Collections.emptyList();
        }
        List<Input> events = new ArrayList<>(own);
        own.clear();
        connections.takeClosed(events);
        return Collections.unmodifiableList(events);
    }

    /** The work of a bulk input, counted in transactions. No input weighs more than a step, so each fits into one. */
    private static int weight(Input input) {
        int transactions = 1;
        if (input instanceof Input.Submitted submitted) {
            transactions = submitted.transactions().size();
        } else if (input instanceof Input.Received received) {
            Message message = received.message();
            transactions = switch (message) {
                case Message.TransactionsMessage sent -> sent.transactions().size();
                case Message.BlockResponse response ->
                    response.block().transactions().size();
                case Message.ProposalMessage _,
                        Message.CompactProposal _,
                        Message.BlockTransactions _,
                        Message.VoteMessage _,
                        Message.CertificateMessage _,
                        Message.StatusMessage _,
                        Message.VoteRequest _,
                        Message.BlockRequest _,
                        Message.RangeRequest _,
                        Message.EvidenceMessage _,
                        Message.HistoryRequest _,
                        Message.HistoryResponse _,
                        Message.SnapshotMessage _ -> 1;
            };
        }
        return Math.max(1, Math.min(BULK_PER_STEP, transactions));
    }

    private synchronized boolean hasOwn() {
        return !own.isEmpty() || connections.hasClosed();
    }

    public boolean isEmpty() {
        return !hasOwn() && consensus.isEmpty() && bulk.isEmpty();
    }

    /** Number of inputs dropped so far. */
    public synchronized long dropped() {
        return dropped;
    }

    /** The most bulk work so far, in transactions, that the replica took within a step's usual limits while a member's proposal waited. */
    public synchronized long maxBulkBeforeProposal() {
        return maxBulkBeforeProposal;
    }
}
