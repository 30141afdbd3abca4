package io.quorate.protocol.gossip;

import io.quorate.protocol.fetch.MissingBlock;
import io.quorate.protocol.limits.Party;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.RoundRobin;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockVerifier;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Downloads finalized blocks by height from peers that are ahead.
 *
 * <p>A peer's finalized height is an unproven claim, and so is each block that it sends for a height. Blocks wait here,
 * from one peer at a time, until a verified finalization or one of its ancestors names them by hash: only then are they
 * {@linkplain #verifyWanted verified}. A peer that served another block than the one that became final is penalized,
 * even if this shows much later.
 */
public final class CatchUp {

    /** The memory of a waiting block without its transactions. */
    private static final int BLOCK_COST_BYTES = 4 * 1024;

    /** The number of ticks without progress after which another peer is asked. */
    private static final int TIMEOUT_TICKS = 4;

    /** After this many ticks, a peer gives way to another party, however well it serves. */
    private static final int TURN_TICKS = 4 * TIMEOUT_TICKS;

    /**
     * These two numbers set the minimum download rate. The timeout of a request grows by one tick for each such number
     * of blocks or bytes that have arrived.
     */
    private static final int MIN_BLOCKS_PER_TICK = 16;

    private static final int MIN_BYTES_PER_TICK = 64 * 1024;

    /** The maximum distance of requested blocks from the head. */
    private static final int MAX_AHEAD = 4 * Message.RangeRequest.MAX_BLOCKS;

    /** The blocks that are requested at a time take about this much at most, or one block of the greatest size. */
    private static final int BYTES_IN_FLIGHT = 4 << 20;

    /** A replica that is rebuilding a block follows the chain, unless it is more than this many blocks behind. */
    private static final int MAX_LAG_OF_FOLLOWER = 8;

    /** The maximum number of unproven claims that are remembered. Beyond it the oldest is dropped. */
    private static final int MAX_CLAIMS = 64;

    private final Peers peers;
    private final PeerLimits limits;
    private final RoundRobin turns;
    private final Network network;
    private final BlockStore store;
    private final Optional<Height> haltHeight;
    /**
     * The maximum memory of the waiting blocks. Further blocks are dropped, and are fetched by id once they are proven.
     */
    private final long maxWaitingBytes;

    /** The peer that is being asked. */
    private Optional<PeerId> server = Optional.empty();

    /** Its unanswered requests, in the order in which it answers them. */
    private final Deque<Request> requests = new ArrayDeque<>();

    /** The height after all that it was asked for. */
    private Height requestedUpTo = Height.ZERO;

    /** How many blocks like those of the last answer fit into one. */
    private int blocksPerAnswer = Message.RangeRequest.MAX_BLOCKS;

    private int maxRange = 1;
    private int maxRequests = 1;

    private final TreeMap<Height, Block> waiting = new TreeMap<>();
    private long waitingBytes;
    private final Deque<Claim> claims = new ArrayDeque<>();
    /** The parties that have had a request since the head last moved. */
    private final Set<Party> asked = new TreeSet<>();

    private Height best = Height.ZERO;
    private Height headAtTick = Height.ZERO;
    private int idleTicks;
    /** The number of ticks since the current peer was chosen. */
    private int turnTicks;
    /** Whether blocks of the current peer became final recently. */
    private boolean proven;

    /** A block that a peer served as final. */
    private record Claim(PeerId peer, Height height, BlockId block) {}

    /**
     * A request, and what has arrived for it. It accepts each height once, and no more bytes than an honest
     * peer sends.
     */
    private static final class Request {
        private final Height from;
        private final int count;
        private final BitSet delivered = new BitSet(Message.RangeRequest.MAX_BLOCKS);
        private long bytes;
        private int ticks;

        Request(Height from, int count) {
            this.count = count;
            this.from = from;
        }

        boolean covers(Height height) {
            long offset = height.number() - from.number();
            return offset >= 0 && offset < count && !delivered.get((int) offset) && !isServed();
        }

        void deliver(Block block) {
            delivered.set((int) (block.height().number() - from.number()));
            bytes += Block.bodySize(block.transactions());
        }

        boolean isServed() {
            return delivered.cardinality() >= count || bytes >= Message.RangeRequest.MAX_BYTES;
        }

        /**
         * Returns whether the answer takes too long for its size. Without this limit a peer could stall this replica by
         * sending one block at a time.
         */
        boolean isOverdue() {
            return ticks > TIMEOUT_TICKS + delivered.cardinality() / MIN_BLOCKS_PER_TICK + bytes / MIN_BYTES_PER_TICK;
        }

        int blocksPerAnswer() {
            long blocks = (long) delivered.cardinality() * Message.RangeRequest.MAX_BYTES / Math.max(1, bytes);
            return (int) Math.max(1, Math.min(Message.RangeRequest.MAX_BLOCKS, blocks));
        }

        /** Returns the height after the highest received block. */
        Height next() {
            return from.plus(delivered.length());
        }
    }

    /**
     * Creates the catch-up of one replica.
     *
     * @param store the final blocks of this replica
     * @param haltHeight blocks above this height are not needed
     * @param maxWaitingBytes the memory for downloaded blocks that are not proven yet
     */
    public CatchUp(
            Peers peers,
            PeerLimits limits,
            Network network,
            BlockStore store,
            Optional<Height> haltHeight,
            long maxWaitingBytes) {
        this.maxWaitingBytes = maxWaitingBytes;
        this.peers = peers;
        this.limits = limits;
        this.turns = new RoundRobin(limits);
        this.network = network;
        this.store = store;
        this.haltHeight = haltHeight;
    }

    /**
     * Returns the height that this replica is catching up to, if it is behind. That is the height which so many
     * validators report that one of them is honest. If too few validators are connected, it is the end of the current requests, as long as the blocks that arrive become final.
     */
    public Optional<Height> target(Height head, ValidatorSet set) {
        if (!isBehind(head, best)) {
            return Optional.empty();
        }
        return peers.credibleHeight(set)
                .or(() -> server.filter(current -> proven)
                        .map(current -> lower(requestedUpTo.plus(-1), peers.finalizedHeight(current))))
                .map(this::capAtHalt)
                .filter(credible -> isBehind(head, credible));
    }

    /**
     * Returns the {@link #target} only if an honest validator has that height, so that no single peer can make it up.
     */
    public Optional<Height> credibleTarget(Height head, ValidatorSet set) {
        return target(head, set).filter(height -> peers.credibleHeight(set).isPresent());
    }

    private static Height lower(Height one, Height other) {
        return one.isBefore(other) ? one : other;
    }

    private Height capAtHalt(Height reported) {
        return haltHeight.map(halt -> lower(halt, reported)).orElse(reported);
    }

    private static boolean isBehind(Height head, Height other) {
        return other.number() - 1 > head.number();
    }

    /**
     * Requests blocks if a peer is ahead, and changes to another peer if there is no progress. The replica calls this
     * in each tick.
     *
     * @param isRebuilding whether the block of a compact proposal is being rebuilt
     */
    public void onTick(Height head, ValidatorSet set, BlockLimits blockLimits, boolean isRebuilding) {
        maxRange = range(set);
        maxRequests = Math.max(1, Math.min(Message.RangeRequest.MAX_IN_FLIGHT, BYTES_IN_FLIGHT / blockLimits.bytes()));
        checkClaims(head);
        if (head.isAfter(headAtTick)) {
            asked.clear();
        }
        best = peers.highestFinalizedHeight();
        // network.md, Catch-up: whole blocks would repeat the transactions that it holds, and delay the few that it
        // lacks.
        boolean isFollowing = isRebuilding && server.isEmpty() && best.number() - head.number() <= MAX_LAG_OF_FOLLOWER;
        if (!isBehind(head, best)
                || isFollowing
                || haltHeight.filter(halt -> !head.isBefore(halt)).isPresent()) {
            forget();
            server = Optional.empty();
            return;
        }
        // Only blocks that have become final here count as progress, because a peer can send any number of false ones.
        idleTicks = head.isAfter(headAtTick) ? 0 : idleTicks + 1;
        headAtTick = head;
        proven &= idleTicks < TIMEOUT_TICKS;
        Optional<Request> first = Optional.ofNullable(requests.peekFirst());
        first.ifPresent(current -> current.ticks++);
        turnTicks++;
        if (server.filter(current -> peers.has(current) && !isTurnOver(current, head))
                        .isEmpty()
                || first.filter(Request::isOverdue).isPresent()
                || idleTicks >= TIMEOUT_TICKS) {
            switchPeer(head);
        } else if (first.isEmpty()) {
            requestMore(head);
        }
        server.ifPresent(current -> asked.add(limits.party(current)));
    }

    /** Returns who was asked for the block after the head, while this replica requests blocks by height. */
    public Optional<MissingBlock> missingBlock() {
        return server.map(any -> MissingBlock.of(Optional.empty(), asked));
    }

    /** Returns whether a peer must give way. It could meet every deadline and still be slower than the chain. */
    private boolean isTurnOver(PeerId peer, Height head) {
        return turnTicks >= TURN_TICKS
                && aheadOf(head).stream().anyMatch(other -> !limits.party(other).equals(limits.party(peer)));
    }

    private List<PeerId> aheadOf(Height head) {
        return peers.all().stream()
                .filter(peer -> peers.finalizedHeight(peer).isAfter(head))
                .toList();
    }

    private void switchPeer(Height head) {
        idleTicks = 0;
        turnTicks = 0;
        forget();
        server = turns.next(1, aheadOf(head)).stream().findFirst();
        requestedUpTo = head.next().plus(maxRange);
        sendRequest(head.next(), maxRange);
    }

    /** Returns how many blocks to ask for. Long certificates leave room for fewer blocks in an answer. */
    private static int range(ValidatorSet set) {
        return Math.max(
                1,
                Math.min(
                        Message.RangeRequest.MAX_BLOCKS,
                        Message.RangeRequest.MAX_CERTIFICATE_BYTES / set.maxSignatureBytes()));
    }

    private void sendRequest(Height from, int count) {
        server.ifPresent(peer -> {
            requests.addLast(new Request(from, count));
            network.send(peer, new Message.RangeRequest(from, count));
        });
    }

    /** network.md, Catch-up: with several requests in flight, the connection does not idle for a round trip after each range. */
    private void requestMore(Height head) {
        int count = Math.min(maxRange, blocksPerAnswer);
        requestedUpTo = requestedUpTo.isAfter(head) ? requestedUpTo : head.next();
        while (server.isPresent()
                && requests.size() < maxRequests
                && requestedUpTo.number() - head.number() <= MAX_AHEAD
                && !requestedUpTo.isAfter(best)) {
            sendRequest(requestedUpTo, count);
            requestedUpTo = requestedUpTo.plus(count);
        }
    }

    /** Returns whether a download is under way, and a height is among the next that it needs. */
    public boolean lacks(Height height, Height head) {
        return server.isPresent() && height.isAfter(head) && height.number() - head.number() <= MAX_AHEAD;
    }

    /** Returns whether this block's height was requested from this peer. */
    public boolean expects(PeerId peer, Block block) {
        return server.equals(Optional.of(peer)) && covering(block).isPresent();
    }

    private Optional<Request> covering(Block block) {
        return requests.stream()
                .filter(request -> request.covers(block.height()))
                .findFirst();
    }

    /**
     * Records an expected block, and requests further blocks once the current request is answered.
     *
     * @param head the current finalized height
     * @param named whether a certificate or a descendant names the block
     */
    public void onDelivered(Block block, Height head, boolean named) {
        proven |= named;
        covering(block).ifPresent(current -> {
            current.deliver(block);
            if (current.isServed()) {
                requests.remove(current);
                blocksPerAnswer = current.blocksPerAnswer();
                requestRest(current);
                requestMore(head);
            }
        });
    }

    /** An answer ends early if its blocks are long. */
    private void requestRest(Request answered) {
        Height end = answered.from.plus(answered.count);
        if (end.equals(requestedUpTo)) {
            requestedUpTo = answered.next();
        } else if (answered.next().isBefore(end)) {
            sendRequest(answered.next(), (int) (end.number() - answered.next().number()));
        }
    }

    /** Keeps an expected block until it is proven. If it cannot be final, its sender is penalized. */
    public void keep(Block block, Block head) {
        if (contradicts(block, head)) {
            server.ifPresent(current -> penalizeForgedBlock(current, block.height()));
        } else if (waitingBytes + footprint(block) <= maxWaitingBytes) {
            waiting.put(block.height(), block);
            waitingBytes += footprint(block);
        }
    }

    /**
     * Returns whether a block cannot be final, because it does not link to the head or to its neighbours from the same
     * peer.
     */
    private boolean contradicts(Block block, Block head) {
        Height height = block.height();
        return (height.equals(head.height().next()) && !block.header().parent().equals(head.id()))
                || waitingAt(height.number() - 1)
                        .filter(below -> !below.id().equals(block.header().parent()))
                        .isPresent()
                || waitingAt(height.number() + 1)
                        .filter(above -> !above.header().parent().equals(block.id()))
                        .isPresent();
    }

    private Optional<Block> waitingAt(long height) {
        return height < 0 ? Optional.empty() : Optional.ofNullable(waiting.get(new Height(height)));
    }

    private static long footprint(Block block) {
        return BLOCK_COST_BYTES
                + block.transactions().stream()
                        .mapToLong(Transaction::footprint)
                        .sum();
    }

    /** Hands the verifier each waiting block that is {@code wanted}, because a certificate or a descendant names it. */
    public void verifyWanted(Predicate<BlockId> wanted, BlockVerifier verifier) {
        for (Iterator<Block> i = waiting.values().iterator(); i.hasNext(); ) {
            Block block = i.next();
            if (wanted.test(block.id())) {
                i.remove();
                waitingBytes -= footprint(block);
                proven = true;
                verifier.verifyNeeded(server.orElseThrow(), block);
            }
        }
    }

    /**
     * Drops the waiting blocks before another peer is asked. The highest is remembered as a claim of the last peer: its
     * hash covers the others, so it is enough to expose a false history later.
     */
    private void forget() {
        requests.clear();
        if (!waiting.isEmpty()) {
            Block highest = waiting.lastEntry().getValue();
            server.ifPresent(current -> claims.addLast(new Claim(current, highest.height(), highest.id())));
            if (claims.size() > MAX_CLAIMS) {
                claims.removeFirst();
            }
            waiting.clear();
            waitingBytes = 0;
        }
    }

    /** Penalizes each peer that has sent another block for a height than the one that became final. */
    private void checkClaims(Height head) {
        for (Iterator<Claim> i = claims.iterator(); i.hasNext(); ) {
            Claim claim = i.next();
            if (!claim.height().isAfter(head)) {
                i.remove();
                if (!isFinal(claim.height(), claim.block())) {
                    penalizeForgedBlock(claim.peer(), claim.height());
                }
            }
        }
        while (!waiting.isEmpty() && !waiting.firstKey().isAfter(head)) {
            Block block = waiting.pollFirstEntry().getValue();
            waitingBytes -= footprint(block);
            if (!isFinal(block.height(), block.id())) {
                server.ifPresent(current -> penalizeForgedBlock(current, block.height()));
            }
        }
    }

    private boolean isFinal(Height height, BlockId block) {
        return BlockStore.ifReadable(() -> store.header(height))
                .filter(header -> !header.id().equals(block))
                .isEmpty();
    }

    private void penalizeForgedBlock(PeerId peer, Height height) {
        network.penalize(peer, PeerFault.INVALID_BLOCK, "it served a forged block for finalized height " + height);
        if (server.equals(Optional.of(peer))) {
            server = Optional.empty();
            requests.clear();
            waiting.clear();
            waitingBytes = 0;
        }
    }
}
