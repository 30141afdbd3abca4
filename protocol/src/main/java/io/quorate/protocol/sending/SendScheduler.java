package io.quorate.protocol.sending;

import static io.quorate.protocol.port.TrafficClass.ANSWERS;
import static io.quorate.protocol.port.TrafficClass.CATCH_UP;
import static io.quorate.protocol.port.TrafficClass.GOSSIP;
import static io.quorate.protocol.port.TrafficClass.PROPOSALS;
import static io.quorate.protocol.port.TrafficClass.VOTES;

import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides what a node sends next on each of its connections (network.md, Sending). A transport adds messages to the {@link
 * Outlet} of a connection, and asks that for the next frame whenever the socket can take one.
 *
 * <p>Thread-safe, and no method blocks. One lock guards all outlets, and long messages are encoded outside it.
 *
 * @param <M> an encoded message
 */
public final class SendScheduler<M> {
    /** A class has room while less than this waits, so it holds at most this and one more message. */
    public static final int WINDOW_BYTES = 64 * 1024;

    /** The window of catch-up holds the whole answer to an honest request for a range. */
    private static final int CATCH_UP_WINDOW_BYTES = Message.RangeRequest.MAX_BYTES;

    /** What the connection of a validator may hold whatever others do. Any other connection may hold one window. */
    private static final int VALIDATOR_RESERVE_BYTES = 2 << 20;

    /** The fixed cost of a message of gossip. It limits a receiver to 1,000 such messages a second, however short they are. */
    private static final long GOSSIP_MESSAGE_BYTES = 8 * 1024;

    private static final int REMEMBERED_ANSWERS = 16;

    /** A connection of the transport. Its methods may be called on any thread, and must neither block nor call the outlet. */
    public interface Socket {
        /** Returns the current scope of the connection. */
        ResourceScope scope();

        /** Makes the transport ask for the next frame soon. */
        void wake();

        /** Closes the connection, because its peer reads so slowly that it holds too much memory. */
        void abort();
    }

    private final LimitTree limits;
    private final MessageEncoding<M> encoding;
    private final Capacity memory;
    private final Rate gossipRate;
    private final Rate uplink;
    private final UplinkGauge gauge;

    @SuppressWarnings("HashKeys") // hashed by identity
    private final Set<Outlet> outlets = new LinkedHashSet<>();

    /** The turns of each member's validator, of each member's other nodes, and of the public. They outlast connections. */
    private final Map<ResourceScope, SendTurns> accounts = new LinkedHashMap<>();

    private long bytesSinceSample;

    public SendScheduler(LimitTree limits, MessageEncoding<M> encoding) {
        this.limits = limits;
        this.encoding = encoding;
        this.memory = limits.capacity(Resource.SEND_QUEUE);
        this.gossipRate = limits.rate(Resource.GOSSIP_RATE);
        this.uplink = limits.rate(Resource.UPLINK);
        this.gauge = new UplinkGauge(limits.size().uplinkMegabits(), limits.nanos());
    }

    /** Opens the outlet of a new connection. The caller must close it when the connection ends. */
    public synchronized Outlet open(Socket socket) {
        Outlet outlet = new Outlet(socket);
        outlets.add(outlet);
        return outlet;
    }

    public UplinkGauge gauge() {
        return gauge;
    }

    /** Gives the {@link #gauge} a sample. Call this once a second. */
    public synchronized void sample() {
        // A single slow peer, or one that has stopped reading, says nothing about this node's link.
        long now = limits.nanos();
        Map<String, Boolean> parties = new TreeMap<>();
        for (Outlet outlet : outlets) {
            parties.merge(
                    outlet.socket.scope().memberName().orElse(""), outlet.backlog.sample(now), Boolean::logicalOr);
        }
        long backedUp = parties.values().stream().filter(full -> full).count();
        gauge.add(now, bytesSinceSample, 2 * backedUp > parties.size());
        bytesSinceSample = 0;
    }

    private SendTurns turnsOf(ResourceScope connection) {
        ResourceScope account = connection.isReserved() ? connection.parent() : ResourceScope.NODE;
        return accounts.computeIfAbsent(account, first -> new SendTurns());
    }

    /** Only a whole block counts, because a request for it must not merge with its names or with a part of it. */
    private static Optional<BlockId> blockOf(Message message) {
        if (message instanceof Message.ProposalMessage whole) {
            return Optional.of(whole.proposal().block().id());
        }
        return message instanceof Message.BlockResponse response
                ? Optional.of(response.block().id())
                : Optional.empty();
    }

    private SendQueue.Item<M> encode(Message message) {
        M encoded = encoding.encode(message);
        return new SendQueue.Item<>(
                TrafficClass.of(message),
                encoded,
                encoding.length(encoded),
                blockOf(message),
                message instanceof Message.CompactProposal compact ? Optional.of(compact) : Optional.empty());
    }

    /** What waits for one connection. After {@link #close} it takes nothing. */
    public final class Outlet {
        private final Socket socket;
        private final SendQueue<M> queue = new SendQueue<>();
        private final GossipQueue gossip = new GossipQueue();
        private final SocketBacklog backlog = new SocketBacklog(limits.nanos());
        private Optional<Lease> lease = Optional.empty();

        /** The block of the answer whose last frame the socket has not passed on yet. */
        private Optional<BlockId> leaving = Optional.empty();

        /** When the newest answers have left, oldest first. */
        private final Map<BlockId, Long> leftAt = new LinkedHashMap<>();

        private Round hurriedFor = Round.GENESIS;
        private long gossipResumesAt;
        private long bulkResumesAt;
        private long dropped;
        private boolean isClosed;

        private Outlet(Socket socket) {
            this.socket = socket;
            this.gossipResumesAt = limits.nanos();
            this.bulkResumesAt = gossipResumesAt;
        }

        /** Adds a message, and a long proposal in compact form. The caller then asks for the next frame. */
        public void add(Message message) {
            if (message instanceof Message.ProposalMessage whole
                    && Message.CompactProposal.suits(whole.proposal().block().header())) {
                add(encode(Message.CompactProposal.of(whole)));
                return;
            }
            if (TrafficClass.of(message) != GOSSIP) {
                add(encode(message));
                return;
            }
            synchronized (SendScheduler.this) {
                dropped += isClosed || gossip.add(message) ? 0 : 1;
            }
        }

        private void add(SendQueue.Item<M> item) {
            synchronized (SendScheduler.this) {
                if (!isClosed) {
                    dropped += queue.add(item);
                    updateLease();
                }
            }
        }

        /** Adds pending transactions. The caller then asks for the next frame. */
        public void gossip(List<PendingTransaction> transactions) {
            synchronized (SendScheduler.this) {
                if (!isClosed) {
                    gossip.add(transactions);
                }
            }
        }

        /** Returns whether a producer of answers in this class should add another. */
        public boolean hasRoom(TrafficClass traffic) {
            synchronized (SendScheduler.this) {
                return queue.bytes(traffic) < (traffic == CATCH_UP ? CATCH_UP_WINDOW_BYTES : WINDOW_BYTES);
            }
        }

        /** Returns whether a whole copy of a block waits here, or has left as an answer within the given time. */
        public boolean isOnItsWay(BlockId block, Duration transit) {
            synchronized (SendScheduler.this) {
                Long left = leftAt.get(block);
                return queue.holds(block)
                        || leaving.equals(Optional.of(block))
                        || (left != null && limits.nanos() - left < transit.toNanos());
            }
        }

        /** Returns what to do with the socket. Call this only when that can take a frame, and again as soon as it can. */
        public SendStep<M> next() {
            synchronized (SendScheduler.this) {
                long now = limits.nanos();
                backlog.hasRoom(now);
                leaving.ifPresent(block -> noteLeft(block, now));
                while (!isClosed) {
                    holdProposalBehindItsTransactions();
                    Optional<TrafficClass> next = queue.next(traffic -> isReady(traffic, now));
                    if (next.isEmpty()) {
                        turnsOf(socket.scope()).end(socket, now);
                        return pause(now);
                    }
                    long wait = turnsOf(socket.scope()).begin(socket, now);
                    if (wait > 0) {
                        return new SendStep.Wait<>(wait);
                    }
                    if (queue.has(next.get()) || assembleGossip(now)) {
                        return take(next.get(), now);
                    }
                }
                return new SendStep.Idle<>();
            }
        }

        /** network.md, Classes: the transactions that a compact proposal names and that still wait here go before it. */
        private void holdProposalBehindItsTransactions() {
            Optional<Message.CompactProposal> first =
                    queue.has(PROPOSALS) ? queue.first(PROPOSALS).compact() : Optional.empty();
            if (first.isPresent() && !first.get().round().equals(hurriedFor)) {
                hurriedFor = first.get().round();
                gossip.hurry(first.get());
                queue.holdProposals(gossip.hasHurried() || queue.has(GOSSIP));
            } else if (!gossip.hasHurried() && !queue.has(GOSSIP)) {
                queue.holdProposals(false);
            }
        }

        private void noteLeft(BlockId block, long now) {
            leaving = Optional.empty();
            leftAt.remove(block);
            leftAt.put(block, now);
            if (leftAt.size() > REMEMBERED_ANSWERS) {
                leftAt.remove(leftAt.keySet().iterator().next());
            }
        }

        private boolean isReady(TrafficClass traffic, long now) {
            if (queue.holdsProposals() && (traffic == GOSSIP || queue.hasBegun(traffic))) {
                // The rates would delay a proposal. A message that has begun must end before the next one in its lane.
                return true;
            }
            return bulkResumesAt - now <= 0
                    && (queue.has(traffic) || (traffic == GOSSIP && !gossip.isEmpty() && gossipResumesAt - now <= 0));
        }

        private SendStep<M> pause(long now) {
            if (queue.has(ANSWERS) || queue.has(GOSSIP) || queue.has(CATCH_UP)) {
                return new SendStep.Wait<>(bulkResumesAt - now);
            }
            return gossip.isEmpty()
                    ? new SendStep.Idle<>()
                    : new SendStep.Wait<>(Math.max(bulkResumesAt - now, gossipResumesAt - now));
        }

        /** Returns false if there is no message, because all waiting transactions have left the mempool. */
        private boolean assembleGossip(long now) {
            Optional<Message> message = gossip.take();
            if (message.isPresent()) {
                // What a proposal waits for would otherwise be in the proposal, and a block bounds it.
                if (!queue.holdsProposals()) {
                    long cost = GOSSIP_MESSAGE_BYTES + MessageFootprint.of(message.get());
                    gossipResumesAt = now + gossipRate.charge(socket.scope(), cost);
                }
                queue.add(encode(message.get()));
            }
            return message.isPresent();
        }

        private SendStep<M> take(TrafficClass traffic, long now) {
            Optional<BlockId> block = queue.first(traffic).block();
            SendStep.Write<M> write = queue.take(traffic);
            if (traffic != VOTES && traffic != PROPOSALS) {
                bulkResumesAt = now + uplink.charge(socket.scope(), write.length());
            }
            leaving = block.filter(any -> traffic == ANSWERS && write.isLast());
            bytesSinceSample += write.length();
            backlog.written(now);
            updateLease();
            return write;
        }

        private void updateLease() {
            long excess = queue.ownBytes() - (socket.scope().isValidator() ? VALIDATOR_RESERVE_BYTES : WINDOW_BYTES);
            if (excess <= 0) {
                lease.ifPresent(Lease::close);
                lease = Optional.empty();
                return;
            }
            Lease held = lease.orElseGet(() -> memory.open(socket.scope(), this::abort));
            lease = Optional.of(held);
            if (!held.resize(excess)) {
                abort();
            }
        }

        private void abort() {
            close();
            socket.abort();
        }

        /** Closes this outlet, and moves its encoded messages to that of the connection which replaces its own. */
        public void moveTo(Outlet successor) {
            synchronized (SendScheduler.this) {
                List<SendQueue.Item<M>> items = queue.clear();
                close();
                items.forEach(successor::add);
            }
        }

        /** Drops all that waits. A second call does nothing. */
        public void close() {
            synchronized (SendScheduler.this) {
                isClosed = true;
                outlets.remove(this);
                queue.clear();
                updateLease();
                turnsOf(socket.scope()).closed(socket, limits.nanos());
            }
        }

        /** Returns the memory of the encoded messages that wait, in bytes. */
        public long queuedBytes() {
            synchronized (SendScheduler.this) {
                return Stream.of(TrafficClass.values()).mapToLong(queue::bytes).sum();
            }
        }

        /** Returns the number of outdated proposals and of messages of gossip that were dropped for lack of room. */
        public long dropped() {
            synchronized (SendScheduler.this) {
                return dropped;
            }
        }
    }
}
