package io.quorate.node.runtime.core;

import io.quorate.network.limits.ResourceScope;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Queues inputs for the replica's thread, and bounds what one step takes (consensus.md, Admission). A step takes either
 * consensus inputs or bulk inputs, and within a lane the senders take turns. Adding never waits for the replica.
 *
 * <p>When a lane is full, or a sender has used up its share, a new input is dropped and counted. Peers send votes and
 * certificates again after the next status, and transactions with a later pass. Thread-safe, but only the replica's
 * thread may take inputs.
 */
public final class Inbox {
    /** The weight of the inputs of a bulk step: as many transactions as one message or one client's batch holds. */
    public static final int BULK_PER_STEP = Limits.MAX_FORWARDED;

    /** More inputs in a consensus step would delay the votes that its first inputs cause. */
    static final int CONSENSUS_PER_STEP = 512;

    /** Several views' worth, so that an honest validator's inputs rarely wait for a further step. */
    static final int CONSENSUS_PER_SENDER = 32;

    private static final int LANE_CAPACITY = 16_384;
    private static final int OWN_CAPACITY = 65_536;
    /** In each lane, for the validator of a member, and as much for all its other nodes together. */
    private static final int MEMBER_SHARE = 2_048;
    /** Small enough that the shares of all public peers fit into the lane. */
    private static final int PUBLIC_SHARE = 256;

    private static final long NOT_MEASURED = -1;

    // guarded by this
    private final Deque<Item> own = new ArrayDeque<>();
    private final InboxLane<Item> consensus = new InboxLane<>(LANE_CAPACITY, CONSENSUS_PER_SENDER);
    private final InboxLane<Item> bulk = new InboxLane<>(2 * LANE_CAPACITY, BULK_PER_STEP);
    private final InboxLane<Item> ofPublic = new InboxLane<>(LANE_CAPACITY, BULK_PER_STEP);
    private int takenInStep;
    private long bulkTaken;
    private long maxBulkBeforeProposal;
    private long dropped;

    private volatile @Nullable Thread parked;

    /**
     * A queued input.
     *
     * @param bulkBefore the value of {@link #bulkTaken} when a proposal arrived; otherwise {@link #NOT_MEASURED}
     */
    private record Item(Input input, Runnable taken, long bulkBefore) {}

    public enum Lane {
        /** What members send for consensus. */
        CONSENSUS,
        /** Members' transactions and blocks, and their requests that may read the disk. */
        BULK,
        /** All that the public sends. Bulk steps take it after the members' inputs. */
        PUBLIC
    }

    /** Adds an event of the node itself, such as a new connection or a signer's answer; false if it was dropped. */
    public boolean offer(Input input) {
        boolean room;
        synchronized (this) {
            room = own.size() < OWN_CAPACITY && own.add(new Item(input, () -> {}, NOT_MEASURED));
        }
        return added(room, true);
    }

    /** Adds transactions of this node's clients, who together have one turn in the bulk lane; false if it was dropped. */
    public boolean submit(Input.Submitted input) {
        boolean room;
        synchronized (this) {
            room = bulk.offer(ResourceScope.LOCAL, LANE_CAPACITY, new Item(input, () -> {}, NOT_MEASURED));
        }
        return added(room, true);
    }

    /**
     * Adds an input from a peer; false if it was dropped.
     *
     * @param connection the scope of the peer's connection
     * @param urgent whether to wake the replica; otherwise it takes the input together with the next one
     * @param taken run when the replica takes the input; never run if it was dropped
     */
    public boolean offer(ResourceScope connection, Lane lane, Input input, boolean urgent, Runnable taken) {
        ResourceScope sender = lane == Lane.PUBLIC ? connection : connection.parent();
        boolean room;
        synchronized (this) {
            // The metric measures how much other senders can delay a proposal, so a proposal that waits behind its own
            // sender's backlog is not measured.
            boolean measured = lane == Lane.CONSENSUS && isProposal(input) && consensus.waiting(sender) == 0;
            Item item = new Item(input, taken, measured ? bulkTaken : NOT_MEASURED);
            room = switch (lane) {
                case CONSENSUS -> consensus.offer(sender, MEMBER_SHARE, item);
                case BULK -> bulk.offer(sender, MEMBER_SHARE, item);
                case PUBLIC -> ofPublic.offer(sender, PUBLIC_SHARE, item);
            };
        }
        return added(room, urgent);
    }

    private static boolean isProposal(Input input) {
        return input instanceof Input.Received received && received.message() instanceof Message.ProposalMessage;
    }

    private boolean added(boolean room, boolean urgent) {
        if (!room) {
            synchronized (this) {
                dropped++;
            }
        }
        // A full queue may contain only inputs that were not urgent.
        if (urgent || !room) {
            wake();
        }
        return room;
    }

    /** Begins a step, which then calls either {@link #pollConsensus} or {@link #pollBulk} until it gets null. */
    public synchronized void beginStep() {
        takenInStep = 0;
        consensus.beginStep();
        bulk.beginStep();
        ofPublic.beginStep();
    }

    /** Removes the next consensus input; null if there is none, or the step has had its fill. */
    public @Nullable Input pollConsensus() {
        return take(nextOfConsensus());
    }

    /** Removes the next bulk input; null if there is none, or it does not fit into the step. */
    public @Nullable Input pollBulk() {
        return take(nextOfBulk());
    }

    private static @Nullable Input take(@Nullable Item item) {
        if (item == null) {
            return null;
        }
        item.taken().run();
        return item.input();
    }

    private synchronized @Nullable Item nextOfConsensus() {
        if (takenInStep++ >= CONSENSUS_PER_STEP) {
            return null;
        }
        if (!own.isEmpty()) {
            return own.removeFirst();
        }
        Item item = consensus.peek();
        if (item != null) {
            consensus.remove();
            if (item.bulkBefore() != NOT_MEASURED) {
                maxBulkBeforeProposal = Math.max(maxBulkBeforeProposal, bulkTaken - item.bulkBefore());
            }
        }
        return item;
    }

    private synchronized @Nullable Item nextOfBulk() {
        InboxLane<Item> lane = bulk.isEmpty() ? ofPublic : bulk;
        Item item = lane.peek();
        // The replica must learn of a connection before it gets that peer's messages.
        if (item == null || !own.isEmpty() || takenInStep + weight(item.input()) > BULK_PER_STEP) {
            return null;
        }
        lane.remove();
        takenInStep += weight(item.input());
        bulkTaken += weight(item.input());
        return item;
    }

    /** The work of a bulk input, counted in transactions. No input weighs more than a step, so each fits into one. */
    private static int weight(Input input) {
        int transactions = 1;
        if (input instanceof Input.Submitted submitted) {
            transactions = submitted.transactions().size();
        } else if (input instanceof Input.Received received) {
            Message message = received.message();
            transactions = switch (message.kind()) {
                case TRANSACTIONS ->
                    ((Message.TransactionsMessage) message).transactions().size();
                case BLOCK_RESPONSE ->
                    ((Message.BlockResponse) message).block().transactions().size();
                // The answer may need the disk.
                case BLOCK_REQUEST, RANGE_REQUEST -> BULK_PER_STEP;
                case PROPOSAL,
                        VOTE,
                        CERTIFICATE,
                        STATUS,
                        VOTE_REQUEST,
                        EVIDENCE,
                        HISTORY_REQUEST,
                        HISTORY_RESPONSE,
                        SNAPSHOT -> 1;
            };
        }
        return Math.max(1, Math.min(BULK_PER_STEP, transactions));
    }

    public synchronized boolean isEmpty() {
        return own.isEmpty() && consensus.isEmpty() && bulk.isEmpty() && ofPublic.isEmpty();
    }

    /** Waits for an input until the timeout. May return early. Only the replica's thread calls this. */
    public void await(long nanos) {
        parked = Thread.currentThread();
        // Check again after setting the field, so that no input that arrives in between is missed.
        if (isEmpty() && nanos > 0) {
            LockSupport.parkNanos(this, nanos);
        }
        parked = null;
    }

    void wake() {
        Thread thread = parked;
        if (thread != null) {
            LockSupport.unpark(thread);
        }
    }

    /** Number of inputs dropped so far. */
    public synchronized long dropped() {
        return dropped;
    }

    /** The most bulk work so far, in transactions, that the replica took while a member's proposal waited for it. */
    public synchronized long maxBulkBeforeProposal() {
        return maxBulkBeforeProposal;
    }
}
