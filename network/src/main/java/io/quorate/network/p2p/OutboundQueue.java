package io.quorate.network.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.Priority;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.MessageKind;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues the messages to one peer, in three lanes of limited size; {@link Priority} says what happens when a lane is
 * full. Any thread adds messages without waiting. The peer's event loop takes frames, the most urgent lane first.
 */
final class OutboundQueue {
    /** Maximum in each lane of a public peer: twice the size of a block range response. */
    static final int PUBLIC_LANE_BYTES = 2 << 20;

    /** What the lanes of votes and of proposals each hold without a lease. */
    static final int FREE_BYTES = 512 << 10;

    /** What each lane of a member's node holds without a lease, unless that node is its validator. */
    static final int MEMBER_FREE_BYTES = 64 << 10;

    /** Result of adding a message. */
    enum Offer {
        /** The message is queued. */
        QUEUED,
        /** The lane is full: the message is dropped. */
        DROPPED,
        /** The lane of votes is full: the peer must be disconnected. */
        OVERFLOW
    }

    /** A frame to write, and the kind of the message in it. */
    record Outgoing(MessageKind kind, ByteBuf frame) {}

    /** A queued message. Several queues may share the bytes, so nobody modifies them. */
    private static final class Queued {
        private final MessageKind kind;
        private final byte[] bytes;

        private final Optional<Lease> lease;

        private Queued(MessageKind kind, byte[] bytes, Optional<Lease> lease) {
            this.kind = kind;
            this.bytes = bytes;
            this.lease = lease;
        }
    }

    /** One lane. The counters are increased before a message is added, so they never understate the memory in use. */
    private static final class QueueLane {
        private final Queue<Queued> queue = new ConcurrentLinkedQueue<>();
        private final AtomicLong bytes = new AtomicLong();
        private final AtomicInteger count = new AtomicInteger();
        private final long maxBytes;
        private final int maxCount;
        // the message being sent in chunks; event loop only
        private @Nullable Queued current;
        private int sent;

        private QueueLane(long maxBytes, int maxCount) {
            this.maxBytes = maxBytes;
            this.maxCount = maxCount;
        }

        private boolean tryAdd(Queued message, long limit) {
            int size = message.bytes.length;
            long after = bytes.addAndGet(size);
            boolean fits = after <= limit || after == size; // a single message always fits
            if (fits && count.incrementAndGet() <= maxCount) {
                queue.add(message);
                return true;
            }
            if (fits) {
                count.decrementAndGet();
            }
            bytes.addAndGet(-size);
            return false;
        }
    }

    private final QueueLane votes;
    private final QueueLane proposals;
    private final QueueLane bulk;
    private final AtomicLong dropped = new AtomicLong();
    private final Capacity memory;
    private final Supplier<ResourceScope> scope;
    private volatile boolean closed;

    /**
     * Creates an empty queue.
     *
     * @param memory shared by the queues of all peers
     * @param scope the peer's current scope
     */
    OutboundQueue(NetworkConfig.Limits limits, Capacity memory, Supplier<ResourceScope> scope) {
        this.memory = memory;
        this.scope = scope;
        this.votes = new QueueLane(limits.votesBytes(), limits.queuedMessages());
        this.proposals = new QueueLane(limits.proposalsBytes(), limits.queuedMessages());
        this.bulk = new QueueLane(limits.bulkBytes(), limits.queuedMessages());
    }

    /** Adds a message. Any thread. */
    Offer offer(MessageKind kind, byte[] bytes) {
        return switch (Priority.of(kind)) {
            case VOTES -> tryAdd(votes, kind, bytes) ? Offer.QUEUED : Offer.OVERFLOW;
            case PROPOSALS -> {
                while (!tryAdd(proposals, kind, bytes)) {
                    dropped.incrementAndGet();
                    if (!dropOldest(proposals)) {
                        yield Offer.DROPPED; // the only message left is being sent
                    }
                }
                yield Offer.QUEUED;
            }
            case BULK -> {
                if (tryAdd(bulk, kind, bytes)) {
                    yield Offer.QUEUED;
                }
                dropped.incrementAndGet();
                yield Offer.DROPPED;
            }
        };
    }

    /** Adds a message to a lane. Peers that do not read must not exhaust the memory, however many they are. */
    private boolean tryAdd(QueueLane lane, MessageKind kind, byte[] bytes) {
        long queued = lane.bytes.get();
        ResourceScope peer = scope.get();
        boolean free = isFree(lane, peer, queued, bytes.length);
        Optional<Lease> lease = free ? Optional.empty() : lease(peer, kind, bytes.length);
        if (!free && lease.isEmpty()) {
            return false;
        }
        long limit = peer.isReserved() ? lane.maxBytes : Math.min(lane.maxBytes, PUBLIC_LANE_BYTES);
        if (!lane.tryAdd(new Queued(kind, bytes, lease), limit)) {
            lease.ifPresent(Lease::close);
            return false;
        }
        if (closed) {
            // close() may have missed this message: every late addition removes one message.
            dropOldest(lane);
        }
        return true;
    }

    /**
     * A message that was sent in part cannot be taken back, so members that read slowly can hold the common room for
     * ever. They must not keep from another member what it needs in order to advance (network.md, Memory).
     */
    private Optional<Lease> lease(ResourceScope peer, MessageKind kind, int size) {
        boolean needed =
                kind == MessageKind.BLOCK_RESPONSE || kind == MessageKind.CERTIFICATE || kind == MessageKind.SNAPSHOT;
        return memory.reserve(peer, size).or(() -> needed ? memory.overdraw(peer, size) : Optional.empty());
    }

    /** Whether a message needs no lease. What is free is not shared out, so each connection adds to it. */
    private boolean isFree(QueueLane lane, ResourceScope peer, long queued, int size) {
        if (peer.isReserved() && !peer.isValidator()) {
            // A member can open many connections for its other nodes, so each gets only a small free amount. Beyond
            // that, it leases from the member's own share.
            return queued + size <= MEMBER_FREE_BYTES;
        }
        // A peer that reads gets one message at a time even while others hold all memory.
        return (queued == 0 && size <= PUBLIC_LANE_BYTES)
                || (lane != bulk && (peer.isValidator() || queued + size <= FREE_BYTES));
    }

    private boolean dropOldest(QueueLane lane) {
        Queued oldest = lane.queue.poll();
        if (oldest != null) {
            release(lane, oldest);
        }
        return oldest != null;
    }

    private void release(QueueLane lane, Queued message) {
        lane.bytes.addAndGet(-message.bytes.length);
        lane.count.decrementAndGet();
        message.lease.ifPresent(Lease::close);
    }

    /** Removes the next frame to write. Event loop only. */
    Optional<Outgoing> next(ByteBufAllocator allocator) {
        Queued vote = votes.queue.poll();
        if (vote != null) {
            release(votes, vote);
            return Optional.of(new Outgoing(vote.kind, Frame.encode(allocator, FrameKind.MESSAGE, vote.bytes)));
        }
        Optional<Outgoing> chunk = nextChunk(proposals, Priority.PROPOSALS, allocator);
        return chunk.isPresent() ? chunk : nextChunk(bulk, Priority.BULK, allocator);
    }

    private Optional<Outgoing> nextChunk(QueueLane from, Priority priority, ByteBufAllocator allocator) {
        Queued message = from.current;
        if (message == null) {
            message = from.queue.poll();
            if (message == null) {
                return Optional.empty();
            }
            from.current = message;
            from.sent = 0;
        }
        byte[] bytes = message.bytes;
        int size = Math.min(bytes.length - from.sent, Frame.CHUNK_BYTES);
        ByteBuf frame;
        if (from.sent == 0) {
            frame = Frame.header(allocator, FrameKind.BEGIN, 1 + Integer.BYTES + size)
                    .writeByte(priority.code())
                    .writeInt(bytes.length);
        } else {
            frame = Frame.header(allocator, FrameKind.MORE, 1 + size).writeByte(priority.code());
        }
        frame.writeBytes(bytes, from.sent, size);
        from.sent += size;
        if (from.sent == bytes.length) {
            from.current = null;
            release(from, message);
        }
        return Optional.of(new Outgoing(message.kind, frame));
    }

    /** Moves all messages to another queue, including the one that was sent in part. Event loop only. */
    void moveTo(BiConsumer<MessageKind, byte[]> other) {
        for (QueueLane lane : List.of(votes, proposals, bulk)) {
            Queued message = lane.current == null ? lane.queue.poll() : lane.current;
            lane.current = null;
            while (message != null) {
                release(lane, message);
                other.accept(message.kind, message.bytes);
                message = lane.queue.poll();
            }
        }
    }

    /** Drops all messages, and those that are added later. Event loop only. */
    void close() {
        closed = true;
        moveTo((kind, bytes) -> {});
    }

    /** Approximate number of queued bytes. Any thread. */
    long bytes() {
        return votes.bytes.get() + proposals.bytes.get() + bulk.bytes.get();
    }

    /** Messages dropped because a lane was full. Any thread. */
    long dropped() {
        return dropped.get();
    }

    /** Whether the queue is empty. Any thread; exact only while nothing is added. */
    boolean isEmpty() {
        return votes.count.get() == 0 && proposals.count.get() == 0 && bulk.count.get() == 0;
    }
}
