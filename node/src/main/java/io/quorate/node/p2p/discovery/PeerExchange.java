package io.quorate.node.p2p.discovery;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.transport.AddressRange;
import io.quorate.protocol.ingress.TokenBucket;
import io.quorate.protocol.types.PeerId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Exchanges signed peer records with peers. A node sends records when a peer connects, and periodically to a random
 * peer. It forwards a new record to all other peers if it came from the peer that it describes. See network.md,
 * Discovery.
 */
public final class PeerExchange {
    private static final int SAMPLE_SIZE = 31;

    /** Burst of records accepted from one peer. The limit survives reconnections. */
    private static final int RECORDS_BURST = 256;

    private static final Duration RECORD_INTERVAL = Duration.ofMillis(250);
    private static final int MAX_SENDERS = 1_024;

    /** Burst of signatures checked for all untrusted peers together, because anybody can make peer keys. */
    private static final int CHECKS_BURST = 1_024;

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(2);

    /** Burst of untrusted peers' records forwarded to all peers, because any number of untrusted peers may connect. */
    private static final int FORWARDS_BURST = 64;

    /** A forwarded record costs two of the allowance that this node has at each peer. Most of that must remain. */
    private static final Duration FORWARD_INTERVAL = RECORD_INTERVAL.multipliedBy(8);

    /** Records in the response to a lookup. */
    private static final int LOOKUP_RECORDS = 16;

    /** Number of peers to ask at a time. */
    private static final int LOOKUP_FANOUT = 3;

    /**
     * What to send in reaction to a message.
     *
     * @param forward the sender's own record if it is new, for all other peers
     * @param answer records for the sender, if it sent a lookup
     */
    public record Received(List<PeerRecord> forward, List<PeerRecord> answer) {
        private static final Received NOTHING = new Received(List.of(), List.of());
    }

    /** The sender of records. */
    public record Sender(PeerId peer, InetAddress address, boolean untrusted) {}

    private final OwnRecord own;
    private final PeerBook book;
    private final Runnable onChange;
    private final LongSupplier nanoClock;
    private final TokenBucket checks;
    private final TokenBucket forwards;
    private final Map<PeerId, TokenBucket> allowances = new LinkedHashMap<>(16, 0.75f, true);

    /** @param onChange run on any thread when the book has something new */
    public PeerExchange(OwnRecord own, PeerBook book, Runnable onChange, LongSupplier nanoClock) {
        this.own = own;
        this.book = book;
        this.onChange = onChange;
        this.nanoClock = nanoClock;
        this.checks = new TokenBucket(CHECKS_BURST, CHECK_INTERVAL, nanoClock);
        this.forwards = new TokenBucket(FORWARDS_BURST, FORWARD_INTERVAL, nanoClock);
    }

    /** Signs this node's own record again, because the validator's key or the machine's address has changed. */
    public void renewOwn() {
        own.renew();
    }

    /** This node's record for peers in the network where it has this address. */
    PeerRecord ownAt(InetAddress local) {
        return own.at(local);
    }

    /**
     * The records to send to a peer that connected, or to a random one: this node's own record, and a sample of the
     * book.
     */
    public List<PeerRecord> recordsToSend(InetSocketAddress local) {
        own.used(local.getAddress());
        List<PeerRecord> records = new ArrayList<>();
        if (!own.current().addresses().isEmpty()) {
            records.add(own.current());
        }
        records.addAll(book.sample(SAMPLE_SIZE));
        return records;
    }

    /**
     * Handles encoded records from a peer. Ignores records over the sender's rate limit; exceeding it is not a fault.
     * Answers its lookup.
     *
     * @throws IllegalArgumentException if the bytes are malformed or a signature is invalid
     */
    public Received receive(Sender from, byte[] encoded) {
        TokenBucket allowance = allowance(from.peer());
        if (!tryTake(allowance)) {
            return Received.NOTHING;
        }
        PeersMessage message = PeersMessage.decode(encoded);
        List<PeerRecord> toForward = new ArrayList<>();
        boolean changed = false;
        for (PeerRecord record : message.records()) {
            if (!tryTake(allowance)) {
                break;
            }
            if (isUseful(record, from) && learn(record, from)) {
                changed = true;
                if (record.peer().equals(from.peer()) && (!from.untrusted() || tryTake(forwards))) {
                    toForward.add(record);
                }
            }
        }
        if (changed) {
            onChange.run();
        }
        return new Received(
                toForward,
                message.lookup().map(target -> answer(target, allowance)).orElse(List.of()));
    }

    /**
     * Handles a record from the local network. Such a record comes again and again, and names no validator. So it is
     * ignored if the book has its address or a newer record: it must neither use up the allowance, nor replace a validator's record.
     */
    void receiveLocal(Sender localNetwork, byte[] encoded) {
        if (!PeersMessage.decode(encoded).records().stream()
                .allMatch(record -> book.hasAddresses(record) || !book.isNew(record))) {
            receive(localNetwork, encoded);
        }
    }

    /** A response costs the requester as much as if it had sent the records. */
    private List<PeerRecord> answer(Hash target, TokenBucket allowance) {
        for (int i = 0; i < LOOKUP_RECORDS; i++) {
            if (!tryTake(allowance)) {
                return List.of();
            }
        }
        return book.nearest(target, LOOKUP_RECORDS);
    }

    /**
     * Lookups of the addresses of validators, each for another peer; none if all are known.
     *
     * @param connected the validators to which this node is connected
     */
    public List<PeersMessage> lookups(Set<PublicKey> connected) {
        List<Hash> missing = book.missing(connected, LOOKUP_FANOUT);
        return missing.isEmpty()
                ? List.of()
                : IntStream.range(0, LOOKUP_FANOUT)
                        .mapToObj(i -> PeersMessage.lookupOf(missing.get(i % missing.size())))
                        .toList();
    }

    /** Rejects loopback addresses from another machine, because they mean nothing here. */
    private static boolean isUseful(PeerRecord record, Sender from) {
        return from.address().isLoopbackAddress()
                || record.addresses().stream()
                        .flatMap(address -> address.ipAddress().stream())
                        .noneMatch(InetAddress::isLoopbackAddress);
    }

    private boolean learn(PeerRecord record, Sender from) {
        AddressRange range = AddressRange.network(from.address());
        boolean isNew = book.isNew(record);
        if (isNew && from.untrusted() && !tryTake(checks)) {
            return false;
        }
        boolean added = isNew && book.learn(record, range);
        if (!isNew) {
            book.confirm(record.peer(), range);
        }
        if (record.peer().equals(from.peer())) {
            book.sentByPeer(record.peer());
        }
        return added;
    }

    private synchronized TokenBucket allowance(PeerId from) {
        TokenBucket allowance =
                allowances.computeIfAbsent(from, peer -> new TokenBucket(RECORDS_BURST, RECORD_INTERVAL, nanoClock));
        if (allowances.size() > MAX_SENDERS) {
            allowances.remove(allowances.keySet().iterator().next());
        }
        return allowance;
    }

    private synchronized boolean tryTake(TokenBucket bucket) {
        return bucket.tryTake();
    }
}
