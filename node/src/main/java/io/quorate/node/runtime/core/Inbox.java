package io.quorate.node.runtime.core;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.PeerId;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Queues inputs for the replica's thread. Adding never blocks. Consensus messages are taken first, then blocks and
 * transactions of trusted peers, then messages of untrusted peers.
 *
 * <p>When a lane is full, or a peer has used up its share, a new input is dropped and counted. Peers send votes and
 * certificates again after the next status, and transactions with the next gossip. The node's own inputs (connections,
 * submissions) have a separate queue.
 */
public final class Inbox {
    private static final int CONSENSUS_CAPACITY = 16_384;
    private static final int BULK_CAPACITY = 16_384;
    private static final int OWN_CAPACITY = 65_536;
    private static final int UNTRUSTED_CAPACITY = 16_384;
    private static final int PEER_SHARE = 2_048;
    /** Small enough that the shares of all untrusted peers fit into the lane. */
    private static final int UNTRUSTED_SHARE = 256;

    private final Queue<Item> own = new MpscArrayQueue<>(OWN_CAPACITY);
    private final Queue<Item> consensus = new MpscArrayQueue<>(CONSENSUS_CAPACITY);
    private final Queue<Item> bulk = new MpscArrayQueue<>(BULK_CAPACITY);
    private final Queue<Item> untrusted = new MpscArrayQueue<>(UNTRUSTED_CAPACITY);
    /** Number of queued inputs of each peer; no entry for zero. */
    private final ConcurrentHashMap<PeerId, Integer> waiting = new ConcurrentHashMap<>();

    private final AtomicLong dropped = new AtomicLong();
    private volatile @Nullable Thread parked;

    /** A queued input, the peer whose share it uses, and a callback for when the replica takes it. */
    record Item(@Nullable PeerId peer, Input input, Runnable taken) {}

    public enum Lane {
        CONSENSUS,
        BULK,
        UNTRUSTED
    }

    /** Adds an input of the node itself; false if the queue is full. */
    public boolean offer(Input input) {
        return put(own, new Item(null, input, () -> {}), true);
    }

    /**
     * Adds an input from a peer; false if it was dropped.
     *
     * @param urgent whether to wake the replica; otherwise it takes the input together with the next one
     * @param taken run when the replica takes the input; never run if it was dropped
     */
    public boolean offer(PeerId peer, Lane lane, Input input, boolean urgent, Runnable taken) {
        if (waiting.merge(peer, 1, Integer::sum) > (lane == Lane.UNTRUSTED ? UNTRUSTED_SHARE : PEER_SHARE)) {
            release(peer);
            dropped.incrementAndGet();
            wake();
            return false;
        }
        boolean room = put(queue(lane), new Item(peer, input, taken), urgent);
        if (!room) {
            release(peer);
        }
        return room;
    }

    private Queue<Item> queue(Lane lane) {
        return switch (lane) {
            case CONSENSUS -> consensus;
            case BULK -> bulk;
            case UNTRUSTED -> untrusted;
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

    private void release(PeerId peer) {
        waiting.computeIfPresent(peer, (id, count) -> count == 1 ? null : count - 1);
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
            item = untrusted.poll();
        }
        if (item == null) {
            return null;
        }
        if (item.peer() != null) {
            release(item.peer());
        }
        item.taken().run();
        return item.input();
    }

    public boolean isEmpty() {
        return own.isEmpty() && consensus.isEmpty() && bulk.isEmpty() && untrusted.isEmpty();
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
