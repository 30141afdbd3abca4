package io.quorate.network.limits;

import static io.quorate.network.limits.ResourceScope.Level.CLIENT;
import static io.quorate.network.limits.ResourceScope.Level.HANDSHAKES;
import static io.quorate.network.limits.ResourceScope.Level.MEMBER;
import static io.quorate.network.limits.ResourceScope.Level.MEMBERS;
import static io.quorate.network.limits.ResourceScope.Level.NODE;
import static io.quorate.network.limits.ResourceScope.Level.NODES;
import static io.quorate.network.limits.ResourceScope.Level.PUBLIC;
import static io.quorate.network.limits.ResourceScope.Level.SIGNER;
import static io.quorate.network.limits.ResourceScope.Level.VALIDATOR;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.quorate.network.memory.MemoryBudget;
import java.util.Locale;

/**
 * All that the tree limits, with the numbers (limits.md, Limits). A resource with {@link Limit#NONE} gets its numbers
 * from the settings of its server.
 */
public enum Resource {
    // Held, in bytes. A second number is the least to which a small --memory reduces each amount.

    /** Messages of peers that have not arrived completely. The longest that any chain allows has 12 MiB. */
    PARTIAL_MESSAGES(Limit.of(MEMBERS, mib(24)).and(PUBLIC, mib(16)), mib(16)),
    /** Votes, certificates and proposals that wait for a verifier. The largest block takes 32 MiB of memory. */
    CONSENSUS_QUEUE(Limit.of(MEMBERS, mib(40)).and(PUBLIC, mib(16)), mib(32)),
    /** Blocks, and the transactions of members, that wait for a verifier. They must not displace proposals. */
    BULK_QUEUE(Limit.of(MEMBERS, mib(40)).and(PUBLIC, mib(40)), mib(32)),
    /** Transactions of public peers that wait for {@link #TRANSACTION_BYTES}. */
    TRANSACTION_QUEUE(Limit.of(PUBLIC, mib(16)), mib(4)),
    /** Messages of an epoch whose validators are not known yet. What does not fit is fetched later. */
    NEXT_EPOCH(Limit.of(NODE, mib(24)), mib(8)),
    /** Messages that wait for the thread of snapshots. */
    SNAPSHOT_QUEUE(Limit.NONE),
    /** Messages that wait until a peer reads them. At any size, one member has room for a block and cannot take all. */
    SEND_QUEUE(
            Limit.of(MEMBERS, mib(48)).and(MEMBER, mib(16)).and(PUBLIC, mib(32)),
            Limit.of(MEMBERS, mib(24)).and(MEMBER, mib(12)).and(PUBLIC, mib(12))),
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
    RPC_SOCKETS(Limit.NONE),
    RPC_CONNECTIONS(Limit.NONE),
    METRICS_SOCKETS(Limit.NONE),
    METRICS_CONNECTIONS(Limit.NONE),
    WEBSOCKETS(Limit.NONE),
    SUBSCRIPTIONS(Limit.NONE),
    /** Requests that wait for a worker, or for {@link #CALL_TIME}. */
    QUEUED_CALLS(Limit.NONE),
    /** Calls that wait for a transaction of a client. */
    WAITING_CALLS(Limit.NONE),
    /** Reads that wait for a block. */
    WAITING_READS(Limit.NONE),

    // Spent, in processor time.

    /** Decrypting and decoding what peers send, on the threads that also read votes. The wait is far below their timeouts. */
    PEER_READ_TIME(Limit.of(VALIDATOR, cores(0.5))
            .and(NODES, cores(0.25))
            .and(PUBLIC, cores(0.2))
            .and(HANDSHAKES, cores(0.2))
            .perSecond(ofSeconds(2), ofSeconds(2))),
    /** Signature checks on a validator. Validators are not limited, because their proposals must not wait; they take turns. */
    VERIFY_TIME(Limit.of(NODES, cores(0.5)).and(PUBLIC, cores(0.25)).perSecond(ofSeconds(2), ofSeconds(60))),
    /** Checking pending transactions (consensus.md, Admission). Each of a member's accounts gets an eighth of the machine. */
    ADMISSION_TIME(Limit.of(SIGNER, eighthOfMachine())
            .and(VALIDATOR, eighthOfMachine())
            .and(NODES, eighthOfMachine())
            .and(PUBLIC, cores(0.125))
            .perSecond(ofSeconds(8), ofSeconds(8))),
    /** Reading requests and writing answers. */
    HTTP_TIME(Limit.of(PUBLIC, cores(0.25)).perSecond(ofSeconds(4), ofSeconds(60))),
    CALL_TIME(Limit.of(CLIENT, cores(1)).and(PUBLIC, cores(0.5)).perSecond(ofSeconds(4), ofSeconds(60))),
    SUBSCRIPTION_TIME(Limit.of(CLIENT, cores(0.25)).and(PUBLIC, cores(0.1)).perSecond(ofSeconds(2), ofSeconds(60))),

    // Spent, in other units.

    /** New connections, each of which costs several threads some time even if it sends nothing. */
    CONNECTS(Limit.of(MEMBER, 1_000).and(PUBLIC, 1_000).and(HANDSHAKES, 1_000).perSecond(ofSeconds(4), ofSeconds(4))),
    /** Frames of any kind. An honest peer forwards at most about 1,300 a second for others: see {@code LinkBudget}. */
    PEER_FRAMES(
            Limit.of(VALIDATOR, 10_000).and(NODES, 6_500).and(PUBLIC, 10_000).perSecond(ofSeconds(4), ofSeconds(8))),
    /** Proposals and transactions that are relayed to a member's nodes. Many connections must not multiply the upload. */
    RELAYED_BYTES(Limit.of(NODES, mib(4)).perSecond(ofSeconds(8), ofSeconds(8))),
    /** New peer records, whose signatures are checked on an event loop. Records over the share are ignored. */
    PEER_RECORDS(Limit.of(VALIDATOR, 16).and(NODES, 16).and(PUBLIC, 64).perSecond(ofSeconds(16), ofSeconds(16))),
    /** Votes that are verified on an event loop, which costs less than waking a verifier. */
    INLINE_VOTES(Limit.of(MEMBER, 640).perSecond(ofMillis(200), ofMillis(200))),
    /** Other signatures that are verified there. Few, because votes come first. */
    INLINE_SIGNATURES(Limit.of(MEMBERS, 1_000).perSecond(ofMillis(150), ofMillis(150))),
    /** What the public adds to the chain through this node, as peers and as callers together: 11 GB a day. */
    TRANSACTION_BYTES(Limit.of(PUBLIC, 128 << 10).perSecond(ofSeconds(16), ofSeconds(200)));

    @SuppressWarnings("ImmutableEnumChecker") // a record that copies its map
    private final Limit limit;

    @SuppressWarnings("ImmutableEnumChecker") // as above
    private final Limit least;

    Resource(Limit limit) {
        this(limit, limit);
    }

    Resource(Limit limit, long least) {
        this(limit, limit.map((level, full) -> least));
    }

    Resource(Limit limit, Limit least) {
        this.limit = limit;
        this.least = least;
    }

    /** The numbers of a node with this much memory. */
    Limit limit(MemoryBudget memory) {
        return limit.map((level, full) -> memory.scale(full, least.amounts().getOrDefault(level, full)));
    }

    /** The full numbers, unless a server sets its own. */
    public Limit limit() {
        return limit;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static long mib(long count) {
        return count << 20;
    }

    /** Nanoseconds of processor time in a second. */
    private static long cores(double count) {
        return Math.round(count * 1e9);
    }

    private static long eighthOfMachine() {
        return cores(Math.max(2, Runtime.getRuntime().availableProcessors()) / 8.0);
    }
}
