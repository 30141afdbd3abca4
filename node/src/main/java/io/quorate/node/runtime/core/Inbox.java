package io.quorate.node.runtime.core;

import io.quorate.node.limits.ResourceScope;
import io.quorate.protocol.ingress.Input;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Queues inputs for the replica's thread. Adding never blocks. Consensus messages are taken first, then blocks and
 * transactions of members, then messages of the public.
 *
 * <p>When a lane is full, or a sender has used up its share, a new input is dropped and counted. Peers send votes and
 * certificates again after the next status, and transactions with the next gossip. The node's own inputs (connections,
 * submissions) have a separate queue.
 */
public final class Inbox {
    private static final int CONSENSUS_CAPACITY = 16_384;
    private static final int BULK_CAPACITY = 16_384;
    private static final int OWN_CAPACITY = 65_536;
    private static final int PUBLIC_CAPACITY = 16_384;
    /** For the validator of a member, and as much for all its other nodes together. */
    private static final int MEMBER_SHARE = 2_048;
    /** Small enough that the shares of all public peers fit into the lane. */
    private static final int PUBLIC_SHARE = 256;

    private final Queue<Item> own = new MpscArrayQueue<>(OWN_CAPACITY);
    private final Queue<Item> consensus = new MpscArrayQueue<>(CONSENSUS_CAPACITY);
    private final Queue<Item> bulk = new MpscArrayQueue<>(BULK_CAPACITY);
    private final Queue<Item> ofPublic = new MpscArrayQueue<>(PUBLIC_CAPACITY);
    /** Number of queued inputs of each share; no entry for zero. */
    private final ConcurrentHashMap<ResourceScope, Integer> waiting = new ConcurrentHashMap<>();

    private final AtomicLong dropped = new AtomicLong();
    private volatile @Nullable Thread parked;

    /** A queued input, the share that it uses, and a callback for when the replica takes it. */
    record Item(@Nullable ResourceScope share, Input input, Runnable taken) {}

    public enum Lane {
        CONSENSUS,
        BULK,
        PUBLIC
    }

    /** Adds an input of the node itself; false if the queue is full. */
    public boolean offer(Input input) {
        return put(own, new Item(null, input, () -> {}), true);
    }

    /**
     * Adds an input from a peer; false if it was dropped.
     *
     * @param connection the scope of the peer's connection
     * @param urgent whether to wake the replica; otherwise it takes the input together with the next one
     * @param taken run when the replica takes the input; never run if it was dropped
     */
    public boolean offer(ResourceScope connection, Lane lane, Input input, boolean urgent, Runnable taken) {
        ResourceScope share = lane == Lane.PUBLIC ? connection : connection.parent();
        if (waiting.merge(share, 1, Integer::sum) > (lane == Lane.PUBLIC ? PUBLIC_SHARE : MEMBER_SHARE)) {
            release(share);
            dropped.incrementAndGet();
            wake();
            return false;
        }
        boolean room = put(queue(lane), new Item(share, input, taken), urgent);
        if (!room) {
            release(share);
        }
        return room;
    }

    private Queue<Item> queue(Lane lane) {
        return switch (lane) {
            case CONSENSUS -> consensus;
            case BULK -> bulk;
            case PUBLIC -> ofPublic;
        };
    }

    private boolean put(Queue<Item> queue, Item item, boolean urgent) {
        if (!queue.offer(item)) {
            dropped.incrementAndGet();
            wake(); // the queue may contain only inputs that were not urgent
            return false;
        }
        if (urgent) {
            wake();
        }
        return true;
    }

    private void release(ResourceScope share) {
        waiting.computeIfPresent(share, (id, count) -> count == 1 ? null : count - 1);
    }

    /** Removes the next input; null if there is none. Only the replica's thread calls this. */
    @Nullable
    public Input poll() {
        Item item = own.poll();
        if (item == null) {
            item = consensus.poll();
        }
        if (item == null) {
            item = bulk.poll();
        }
        if (item == null) {
            item = ofPublic.poll();
        }
        if (item == null) {
            return null;
        }
        if (item.share() != null) {
            release(item.share());
        }
        item.taken().run();
        return item.input();
    }

    public boolean isEmpty() {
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
    public long dropped() {
        return dropped.get();
    }
}
