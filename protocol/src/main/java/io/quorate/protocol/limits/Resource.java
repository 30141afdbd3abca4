package io.quorate.protocol.limits;

import static io.quorate.protocol.limits.ResourceScope.Level.CLIENT;
import static io.quorate.protocol.limits.ResourceScope.Level.HANDSHAKES;
import static io.quorate.protocol.limits.ResourceScope.Level.MEMBER;
import static io.quorate.protocol.limits.ResourceScope.Level.MEMBERS;
import static io.quorate.protocol.limits.ResourceScope.Level.NODE;
import static io.quorate.protocol.limits.ResourceScope.Level.NODES;
import static io.quorate.protocol.limits.ResourceScope.Level.OPERATOR;
import static io.quorate.protocol.limits.ResourceScope.Level.PUBLIC;
import static io.quorate.protocol.limits.ResourceScope.Level.SIGNER;
import static io.quorate.protocol.limits.ResourceScope.Level.VALIDATOR;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.Locale;
import java.util.function.Function;

/**
 * All that the tree limits, with the numbers (limits.md, Limits). A resource with {@link Limit#NONE} gets its numbers
 * from the settings of its server.
 */
public enum Resource {
    // Held, in bytes. Each amount has a full size in MiB, and the least to which a small --memory reduces it.

    /** Messages of peers that have not arrived completely. The longest that any chain allows has 12 MiB. */
    PARTIAL_MESSAGES(size -> Limit.of(MEMBERS, mib(size, 24, 16)).and(PUBLIC, mib(16))),
    /** Votes, certificates and proposals that wait for a verifier or the replica. The largest block takes 32 MiB. */
    CONSENSUS_QUEUE(size -> Limit.of(MEMBERS, mib(size, 40, 32)).and(PUBLIC, mib(16))),
    /** Blocks that wait likewise, and transactions that wait for the replica. They must not displace proposals. */
    BULK_QUEUE(size ->
            Limit.of(MEMBERS, mib(size, 40, 32)).and(PUBLIC, mib(size, 40, 32)).and(OPERATOR, mib(32))),
    /** Transactions of peers that await admission. A sender can make its own wait long, so blocks have other room. */
    TRANSACTION_QUEUE(size -> Limit.of(MEMBERS, mib(size, 40, 16)).and(PUBLIC, mib(size, 16, 4))),
    /** Transactions that peers have just delivered, from which blocks are rebuilt. Most of them are in the mempool too. */
    RECEIVED_TRANSACTIONS(Limit.of(MEMBERS, mib(8)).and(PUBLIC, mib(2))),
    /** Messages of an epoch whose validators are not known yet. What does not fit is fetched later. */
    NEXT_EPOCH(size -> Limit.of(NODE, mib(size, 24, 8))),
    /** Messages that wait for the thread of snapshots. */
    SNAPSHOT_QUEUE(Limit.NONE),
    /** Messages that wait until a peer reads them. The connection that holds the most is closed when there is no room. */
    SEND_QUEUE(size -> Limit.of(MEMBERS, mib(size, 48, 32)).and(PUBLIC, mib(size, 32, 16))),
    /** Requests until they are answered, and their answers until they are sent. */
    RPC_BUFFERS(Limit.NONE),
    /** Messages that wait until the client of a WebSocket reads them. */
    WEBSOCKET_QUEUE(Limit.NONE),
    METRICS_BUFFERS(Limit.NONE),

    // Held, in slots.

    /** Sockets of peers from their acceptance until their event loop gets to them. */
    PEER_SOCKETS(Limit.of(MEMBERS, 64).and(HANDSHAKES, 64)),
    PEER_HANDSHAKES(Limit.NONE),
    /** Refused or replaced connections that wait for their peer to close them. */
    CLOSING_PEERS(Limit.of(MEMBER, 8).and(PUBLIC, 32)),
    /**
     * Requests for ranges of blocks and parts of snapshots that wait for their connection or for {@link #SERVING_TIME}.
     */
    QUEUED_REQUESTS(Limit.of(MEMBER, 64).and(PUBLIC, 256)),
    RPC_SOCKETS(Limit.NONE),
    RPC_CONNECTIONS(Limit.NONE),
    METRICS_SOCKETS(Limit.NONE),
    METRICS_CONNECTIONS(Limit.NONE),
    WEBSOCKETS(Limit.NONE),
    SUBSCRIPTIONS(Limit.NONE),
    /** Requests that wait for a worker, or for {@link #CALL_TIME}. */
    QUEUED_CALLS(Limit.NONE),
    /** Calls that wait for a transaction. */
    WAITING_CALLS(Limit.NONE),
    /** Reads that wait for a block. */
    WAITING_READS(Limit.NONE),

    // Spent, in processor time.

    /**
     * Decrypting and decoding what peers send, on the threads that also read votes. The wait is far below their
     * timeouts. A member's other nodes have room for the gossip of two sentries (network.md, Accounts).
     */
    PEER_READ_TIME(Limit.of(VALIDATOR, cores(0.5))
            .and(NODES, cores(0.4))
            .and(PUBLIC, cores(0.2))
            .and(HANDSHAKES, cores(0.2))
            .perSecond(ofSeconds(2), ofSeconds(2))),
    /**
     * Signature checks on a validator. Validators are not limited, because their proposals must not wait; they take
     * turns.
     */
    VERIFY_TIME(Limit.of(NODES, cores(0.5)).and(PUBLIC, cores(0.25)).perSecond(ofSeconds(2), ofSeconds(60))),
    /**
     * Checking pending transactions (consensus.md, Admission). Each of a member's accounts gets an eighth of the
     * machine.
     */
    ADMISSION_TIME(size -> Limit.of(SIGNER, eighthOfMachine(size))
            .and(VALIDATOR, eighthOfMachine(size))
            .and(NODES, eighthOfMachine(size))
            .and(PUBLIC, cores(0.125))
            .perSecond(ofSeconds(8), ofSeconds(8))),
    /** Answering the statuses and requests of peers, including the time spent waiting for the disk. */
    SERVING_TIME(Limit.of(VALIDATOR, cores(0.25))
            .and(NODES, cores(0.25))
            .and(PUBLIC, cores(0.25))
            .perSecond(ofSeconds(2), ofSeconds(2))),
    /** Reading requests and writing answers. */
    HTTP_TIME(Limit.of(PUBLIC, cores(0.25)).perSecond(ofSeconds(4), ofSeconds(60))),
    CALL_TIME(Limit.of(CLIENT, cores(1)).and(PUBLIC, cores(0.5)).perSecond(ofSeconds(4), ofSeconds(60))),
    SUBSCRIPTION_TIME(Limit.of(CLIENT, cores(0.25)).and(PUBLIC, cores(0.1)).perSecond(ofSeconds(2), ofSeconds(60))),

    // Spent, in other units.

    /** New connections, each of which costs several threads some time even if it sends nothing. */
    CONNECTS(Limit.of(MEMBER, 1_000).and(PUBLIC, 1_000).and(HANDSHAKES, 1_000).perSecond(ofSeconds(4), ofSeconds(4))),
    /**
     * Frames of any kind. An honest peer forwards at most about 1,300 a second for others: see
     * {@link #GOSSIP_RATE}.
     */
    PEER_FRAMES(
            Limit.of(VALIDATOR, 10_000).and(NODES, 6_500).and(PUBLIC, 10_000).perSecond(ofSeconds(4), ofSeconds(8))),
    /**
     * The gossip that is sent to one receiver (network.md, Sending). This lies far below the share that the receiver gives to
     * this node, so no third party can make it read this node's votes more slowly.
     */
    GOSSIP_RATE(Limit.of(VALIDATOR, 8_192_000)
            .and(NODES, 8_192_000)
            .and(PUBLIC, 8_192_000)
            .perSecond(ofMillis(512), ofSeconds(8))),
    /** The bytes of answers, gossip and catch-up, if the operator has stated the speed of the link. */
    UPLINK(Resource::partOfUplink),
    /** New peer records, whose signatures are checked on an event loop. Records over the share are ignored. */
    PEER_RECORDS(Limit.of(VALIDATOR, 16).and(NODES, 16).and(PUBLIC, 64).perSecond(ofSeconds(16), ofSeconds(16))),
    /** Votes that are verified on an event loop, which costs less than waking a verifier. */
    INLINE_VOTES(Limit.of(MEMBER, 640).perSecond(ofMillis(200), ofMillis(200))),
    /** Other signatures that are verified there. Few, because votes come first. */
    INLINE_SIGNATURES(Limit.of(MEMBERS, 1_000).perSecond(ofMillis(150), ofMillis(150))),
    /** JWTs that were checked and gave no access. Callers over the share are told to retry. */
    FAILED_JWTS(Limit.of(PUBLIC, 100).perSecond(ofSeconds(8), ofSeconds(4))),
    /** What the public adds to the chain through this node, as peers and as callers together: 11 GB a day. */
    TRANSACTION_BYTES(Limit.of(PUBLIC, 128 << 10).perSecond(ofSeconds(16), ofSeconds(200)));

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<NodeSize, Limit> limit;

    Resource(Limit limit) {
        this(size -> limit);
    }

    Resource(Function<NodeSize, Limit> limit) {
        this.limit = limit;
    }

    /** Returns the numbers for a node of this size. */
    Limit limit(NodeSize size) {
        return limit.apply(size);
    }

    /** Returns the numbers for a node of the default size. */
    public Limit limit() {
        return limit(NodeSize.DEFAULT);
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static long mib(long count) {
        return count << 20;
    }

    private static long mib(NodeSize size, long full, long least) {
        return size.scale(mib(full), mib(least));
    }

    /** Nanoseconds of processor time in a second. */
    private static long cores(double count) {
        return Math.round(count * 1e9);
    }

    /**
     * The burst is short, so that no queue builds up in the router. The longest wait lets each connection send 2 Mbit/s however
     * low the setting is, at which the longest message arrives before its receiver gives it up.
     */
    private static Limit partOfUplink(NodeSize size) {
        if (size.uplinkMegabits().isEmpty()) {
            return Limit.NONE;
        }
        long eighth = size.uplinkMegabits().getAsInt() * 1_000_000L / Byte.SIZE / 8;
        return Limit.of(MEMBERS, 6 * eighth).and(PUBLIC, 2 * eighth).perSecond(ofMillis(40), ofMillis(125));
    }

    private static long eighthOfMachine(NodeSize size) {
        return cores(Math.max(2, size.cores()) / 8.0);
    }
}
