package io.quorate.protocol.ingress;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits what each peer may send (network.md, Defence): the rate of messages, the rate of repeated old messages, and
 * blocks and snapshot data to those that were requested. The limits never depend on how busy this node is. Wraps the network, to see
 * which blocks this node requests.
 *
 * <p>The rate is a multiple of what an honest peer sends: a view takes a handful of messages for each validator whose
 * votes the peer forwards. The burst covers everything that the buffers between two nodes may hold after one of them
 * was paused. Limits survive a disconnect, so that reconnecting does not reset them. At most {@link #MAX_PEERS} peers
 * are tracked; the least recently active is evicted first, if possible one that has left. Thread-safe.
 */
public final class PeerRateLimiter implements Network {
    /** Sustained rate, in messages per second. */
    static final int RATE = 5_000;

    /** Maximum burst, in messages. */
    static final int BURST = 10 * RATE;

    /** A peer is penalized once for this many messages over the rate. */
    static final int DROPS_PER_PENALTY = 1_000;

    /** Maximum number of blocks awaited from a peer; more than are ever requested from a single one. */
    private static final int MAX_AWAITED = 16_384;

    private static final int MAX_PEERS = 1_024;

    /**
     * How long after a restart peers may still answer requests that this node made before it. Silent connections are
     * closed sooner than this.
     */
    static final Duration RESTART_GRACE_PERIOD = Duration.ofMinutes(1);

    /** A peer is penalized once for this many repeated messages over their rate. */
    static final int DUPLICATES_PER_PENALTY = 250;

    /** Maximum burst of repeated messages, in seconds of their rate. */
    private static final int DUPLICATE_BURST_SECONDS = 60;

    /** Maximum number of votes that a peer sends per second in a standstill: 16 KB, at 200 bytes or more each. */
    private static final int STANDSTILL_VOTE_RATE = 82;

    /**
     * How many repeated old messages per second a peer may send. This is twice what an honest peer sends that is cut
     * off: two messages each Delta, and those of a standstill (consensus.md, Repeat, Standstill). It may be in any past
     * epoch, and so have the smallest Delta.
     */
    static final int DUPLICATE_RATE = 2 * (STANDSTILL_VOTE_RATE + (int) (2_000 / Parameters.MIN_DELTA.toMillis()));

    private final Network network;
    private final LongSupplier nanoClock;
    private final Supplier<Round> finalized;

    private final long lateUntil;
    private final Map<PeerId, Allowance> allowances = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Allowance {
        private final TokenBucket rate;
        private final TokenBucket repeatRate;
        private DuplicateLimiter duplicates = new DuplicateLimiter();
        private boolean disconnected;
        private long overRate;
        private long repeated;
        private final RequestedBlocks requested = new RequestedBlocks();
        private long awaitedBlocks;
        private int awaitedSnapshotReplies;
        /**
         * Requested blocks received shortly after a restart. Each may have answered a request made before the restart,
         * so that the real answer arrives later, unrequested.
         */
        private long maybeLate;

        Allowance(LongSupplier nanoClock) {
            rate = new TokenBucket(BURST, Duration.ofSeconds(1).dividedBy(RATE), nanoClock);
            repeatRate = new TokenBucket(
                    DUPLICATE_BURST_SECONDS * DUPLICATE_RATE,
                    Duration.ofSeconds(1).dividedBy(DUPLICATE_RATE),
                    nanoClock);
        }
    }

    private enum Decision {
        ACCEPTED,
        DROPPED,
        FLOOD,
        REPLAY,
        UNREQUESTED
    }

    /**
     * Wraps a network.
     *
     * @param finalized the round of the highest finalization; may be slightly out of date
     * @param restarted whether this node ran before, so that peers may still answer earlier requests
     */
    public PeerRateLimiter(Network network, LongSupplier nanoClock, Supplier<Round> finalized, boolean restarted) {
        this.network = network;
        this.nanoClock = nanoClock;
        this.finalized = finalized;

        this.lateUntil = nanoClock.getAsLong() + (restarted ? RESTART_GRACE_PERIOD.toNanos() : 0);
    }

    /** Whether to process a received message. If not, its sender was penalized where it is at fault. Any thread. */
    public boolean admit(PeerId from, Message message) {
        return switch (decide(from, message)) {
            case ACCEPTED -> true;
            case DROPPED -> false;
            case FLOOD -> {
                network.penalize(from, PeerFault.FLOOD, "more than " + RATE + " messages per second");
                yield false;
            }
            case REPLAY -> {
                network.penalize(from, PeerFault.REPLAY, "too many replays of old messages");
                yield false;
            }
            case UNREQUESTED -> {
                network.penalize(
                        from,
                        PeerFault.UNREQUESTED,
                        (message instanceof Message.BlockResponse ? "a block" : "snapshot data")
                                + " that was not requested");
                yield false;
            }
        };
    }

    private synchronized Decision decide(PeerId from, Message message) {
        Allowance allowance = of(from);
        allowance.disconnected = false;
        Optional<Block> block =
                message instanceof Message.BlockResponse response ? Optional.of(response.block()) : Optional.empty();
        boolean late = nanoClock.getAsLong() - lateUntil < 0;
        if (block.filter(allowance.requested::take).isPresent()) {
            allowance.awaitedBlocks = Math.max(0, allowance.awaitedBlocks - 1);
            allowance.maybeLate += late ? 1 : 0;
            return Decision.ACCEPTED;
        }
        if (block.isPresent() && !late && allowance.awaitedBlocks > 0) {
            // It may answer an old request, so the peer is not at fault.
            allowance.awaitedBlocks--;
            return Decision.DROPPED;
        }
        if (!allowance.rate.tryTake()) {
            allowance.overRate++;
            return allowance.overRate % DROPS_PER_PENALTY == 0 ? Decision.FLOOD : Decision.DROPPED;
        }
        if (block.isPresent()) {
            if (!late && allowance.maybeLate == 0) {
                return Decision.UNREQUESTED;
            }
            allowance.maybeLate -= late ? 0 : 1;
            return Decision.DROPPED;
        }
        if (message instanceof Message.SnapshotMessage snapshot && !SnapshotContent.expectsReply(snapshot.content())) {
            if (allowance.awaitedSnapshotReplies == 0) {
                return late ? Decision.DROPPED : Decision.UNREQUESTED;
            }
            allowance.awaitedSnapshotReplies--;
        }
        if (allowance.duplicates.isRepeatedTooOften(message, finalized.get()) && !allowance.repeatRate.tryTake()) {
            allowance.repeated++;
            return allowance.repeated % DUPLICATES_PER_PENALTY == 0 ? Decision.REPLAY : Decision.DROPPED;
        }
        return Decision.ACCEPTED;
    }

    /** Called when a peer disconnects: forgets which messages it repeated, but keeps its rates. */
    public synchronized void forget(PeerId peer) {
        Allowance known = allowances.get(peer);
        if (known != null) {
            known.duplicates = new DuplicateLimiter();
            known.disconnected = true;
        }
    }

    private synchronized void expect(PeerId peer, int blocks, Consumer<RequestedBlocks> request) {
        Allowance allowance = of(peer);
        allowance.awaitedBlocks = Math.min(MAX_AWAITED, allowance.awaitedBlocks + blocks);
        request.accept(allowance.requested);
    }

    private synchronized void expectSnapshotReply(PeerId peer) {
        Allowance allowance = of(peer);
        allowance.awaitedSnapshotReplies = Math.min(MAX_AWAITED, allowance.awaitedSnapshotReplies + 1);
    }

    private Allowance of(PeerId peer) {
        Allowance allowance = allowances.get(peer);
        if (allowance == null) {
            allowance = new Allowance(nanoClock);
            allowances.put(peer, allowance);
            if (allowances.size() > MAX_PEERS) {
                // A paused validator must keep its entry: its late answers would otherwise count as unrequested.
                allowances.remove(allowances.entrySet().stream()
                        .filter(entry -> entry.getValue().disconnected)
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(allowances.keySet().iterator().next()));
            }
        }
        return allowance;
    }

    @Override
    public void send(PeerId peer, Message message) {
        // Before the request is sent, since the answer may arrive at once.
        if (message instanceof Message.BlockRequest request) {
            expect(peer, 1, requested -> requested.add(request));
        } else if (message instanceof Message.RangeRequest request) {
            expect(peer, request.count(), requested -> requested.add(request));
        } else if (message instanceof Message.SnapshotMessage snapshot
                && SnapshotContent.expectsReply(snapshot.content())) {
            expectSnapshotReply(peer);
        }
        network.send(peer, message);
    }

    @Override
    public void broadcast(Message message) {
        network.broadcast(message);
    }

    @Override
    public void batch(Runnable sends) {
        network.batch(sends);
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        network.penalize(peer, peerFault, reason);
    }
}
