package io.quorate.network.p2p.discovery;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.transport.AddressRange;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.PeerId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Exchanges signed peer records with peers. A node sends records when a peer connects, and periodically to a random
 * peer. It forwards a new record to all other peers if it came from the peer that it describes. Such records wait
 * here, only the newest of each peer, and leave at a fixed rate, however fast their senders change them. See
 * network.md, Discovery.
 */
public final class PeerExchange {
    private static final int SAMPLE_SIZE = 31;

    /** The pause before each batch of forwarded records. */
    public static final Duration FORWARD_INTERVAL = Duration.ofMillis(500);

    /** With the interval this makes half of a sender's share of {@code Resource.PEER_RECORDS}. */
    static final int FORWARDED_AT_ONCE = 4;

    /** Further records are not forwarded. They still spread by the periodic exchange and by lookups. */
    static final int MAX_WAITING = 256;

    /** Records in the response to a lookup. */
    private static final int LOOKUP_RECORDS = 16;

    /** A lookup searches the whole book, and costs its sender as much as this many new records. */
    private static final int LOOKUP_COST = 4;

    /** Number of peers to ask at a time. */
    private static final int LOOKUP_FANOUT = 3;

    /**
     * The sender of records.
     *
     * @param scope pays for the signature checks
     */
    public record Sender(PeerId peer, InetAddress address, ResourceScope scope) {}

    private final OwnRecord own;
    private final PeerBook book;
    private final Rate checks;
    private final Runnable onChange;
    private final Runnable scheduleForwarding;

    // guarded by this
    private final Map<PeerId, PeerRecord> waiting = new LinkedHashMap<>();

    /**
     * Creates the exchange. Both callbacks run on any thread, and must not block.
     *
     * @param checks the rate at which each sender's new records are verified
     * @param onChange run when the book has something new
     * @param scheduleForwarding run when {@link #takeForwarded} must be called once more, after
     *     {@link #FORWARD_INTERVAL}
     */
    public PeerExchange(OwnRecord own, PeerBook book, Rate checks, Runnable onChange, Runnable scheduleForwarding) {
        this.own = own;
        this.book = book;
        this.checks = checks;
        this.onChange = onChange;
        this.scheduleForwarding = scheduleForwarding;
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
     * Handles encoded records from a peer. Ignores new records and lookups over the sender's share; exceeding it is not
     * a fault.
     *
     * @return the answer to the sender's lookup, if it sent one
     * @throws IllegalArgumentException if the bytes are malformed or a signature is invalid
     */
    public List<PeerRecord> receive(Sender from, byte[] encoded) {
        PeersMessage message = PeersMessage.decode(encoded);
        boolean changed = false;
        for (PeerRecord record : message.records()) {
            if (isUseful(record, from) && learn(record, from)) {
                changed = true;
                if (record.peer().equals(from.peer())) {
                    forwardLater(record);
                }
            }
        }
        if (changed) {
            onChange.run();
        }
        return message.lookup()
                .filter(any -> checks.tryCharge(from.scope(), LOOKUP_COST))
                .map(target -> book.nearest(target, LOOKUP_RECORDS))
                .orElse(List.of());
    }

    /** A newer record takes the place of its predecessor in the queue, so changing it often gains a peer nothing. */
    private synchronized void forwardLater(PeerRecord record) {
        if (waiting.isEmpty()) {
            scheduleForwarding.run();
        }
        if (waiting.size() < MAX_WAITING || waiting.containsKey(record.peer())) {
            waiting.put(record.peer(), record);
        }
    }

    /** Removes the next records that are to be sent to all peers other than those that they describe. */
    public synchronized List<PeerRecord> takeForwarded() {
        List<PeerRecord> due =
                waiting.values().stream().limit(FORWARDED_AT_ONCE).toList();
        due.forEach(record -> waiting.remove(record.peer()));
        if (!waiting.isEmpty()) {
            scheduleForwarding.run();
        }
        return due;
    }

    /**
     * Handles a record from the local network. Such a record comes again and again, and names no validator. So it is
     * ignored if the book has its address or a newer record: it must neither use up the share, nor replace a
     * validator's record.
     */
    void receiveLocal(Sender localNetwork, byte[] encoded) {
        if (!PeersMessage.decode(encoded).records().stream()
                .allMatch(record -> book.hasAddresses(record) || !book.isNew(record))) {
            receive(localNetwork, encoded);
        }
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
        if (isNew && !checks.tryCharge(from.scope(), 1)) {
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
}
