package io.quorate.network.p2p.discovery;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Hello.ValidatorProof;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.transport.AddressRange;
import io.quorate.protocol.types.PeerId;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the addresses of peers, from their signed records (network.md, Discovery). Anybody can create peer keys, and a
 * record may contain any address. So a peer's bucket depends on which address ranges advertised it, and on whether this
 * node has reached it. Thread-safe.
 *
 * <pre>
 *   validators   one peer of each validator in the current set; never removed
 *   reached      answered when this node dialled; few in one address range. A peer is replaced only after it has become
 *                unreachable
 *   heard        all others. A peer counts for the address ranges of the peers that advertised it, its sources.
 *                When one source advertised too many peers, its oldest is removed. When there are too many in all,
 *                the oldest of the source with the most peers is removed
 * </pre>
 */
public final class PeerBook {
    public static final int MAX_HEARD = 1_024;
    static final int MAX_HEARD_FROM_RANGE = 64;
    static final int MAX_REACHED = 256;
    static final int MAX_REACHED_IN_RANGE = 16;

    /**
     * Number of reached peers that are dialled first: those known longest, because they were known before an attack
     * began.
     */
    private static final int ANCHORS = 4;

    private static final int MAX_SOURCES = 4;
    private static final int MAX_FAILURES = 5;

    /** A peer that this node has reached, and its address range then. */
    public record Reached(PeerId peer, AddressRange range) {}

    private static final class Entry {
        private PeerRecord record;
        /** Where the peer is in the space of keys, to find the nearest ones to a key. */
        private BigInteger place;
        /**
         * The address ranges of the peers that advertised it; empty for a validator or a reached peer, which needs no
         * source.
         */
        private final Set<AddressRange> sources = new LinkedHashSet<>();

        private @Nullable AddressRange reachedIn;
        /** Whether the peer sent its record itself, over its own connection. */
        private boolean sentByPeer;

        private int failures;

        private Entry(PeerRecord record) {
            this.record = record;
            this.place = place(record);
        }

        private void update(PeerRecord newer) {
            record = newer;
            place = place(newer);
        }

        private static BigInteger place(PeerRecord record) {
            return number(target(record.validator().map(ValidatorProof::key).orElse(record.nodeKey())));
        }

        private Optional<PublicKey> consensusKey() {
            return record.validator().map(ValidatorProof::key);
        }
    }

    private final Identity own;
    private final Random random;
    private final Map<PeerId, Entry> entries = new LinkedHashMap<>();
    /** The peers that each source advertised, the oldest first. */
    private final Map<AddressRange, Set<PeerId>> bySource = new LinkedHashMap<>();
    /** The one known longest first. */
    private final Set<PeerId> reached = new LinkedHashSet<>();

    private final Map<PublicKey, PeerId> validators = new LinkedHashMap<>();
    private Set<PublicKey> consensusKeys = Set.of();
    private volatile Map<String, List<PublicKey>> validatorHosts = Map.of();
    private int heard;
    private long changes;

    public PeerBook(Identity own, Random random) {
        this.own = own;
        this.random = random;
    }

    /**
     * Adds a record if it is new: of an unknown peer, or newer than the stored one.
     *
     * @param source the address range of the sender
     * @return whether the peer's addresses are new, and there was room for the peer
     * @throws IllegalArgumentException if a signature is invalid; no honest peer forwards such a record
     */
    boolean learn(PeerRecord record, AddressRange source) {
        if (!isNew(record)) {
            return false;
        }
        // Check the signatures without the lock, because event loops wait for it.
        if (!record.isSignedFor(own.chain(), own.scheme())) {
            throw new IllegalArgumentException("invalid signature on a peer record");
        }
        return add(record, source);
    }

    /** Whether a record is new. Its signatures are not checked. */
    synchronized boolean isNew(PeerRecord record) {
        Entry known = entries.get(record.peer());
        return !record.peer().equals(own.nodeKey().peerId())
                && !record.addresses().isEmpty()
                && (known == null || known.record.number() < record.number());
    }

    /** Whether the stored record of the peer has all addresses of this one. */
    synchronized boolean hasAddresses(PeerRecord record) {
        Entry known = entries.get(record.peer());
        return known != null && known.record.addresses().containsAll(record.addresses());
    }

    private synchronized boolean add(PeerRecord record, AddressRange source) {
        if (!isNew(record)) {
            return false; // another thread added it first
        }
        PeerId peer = record.peer();
        Entry known = entries.get(peer);
        Entry entry = known == null ? new Entry(record) : known;
        entries.put(peer, entry);
        boolean moved = known == null || !known.record.addresses().equals(record.addresses());
        boolean ofValidator =
                entry.record.validator().isPresent() || record.validator().isPresent();
        entry.update(record);
        entry.failures = moved ? 0 : entry.failures;
        changes++;
        if (ofValidator) {
            assignValidators();
        }
        // assignValidators may have removed the peer, if it is no longer a validator's and the book is full.
        if (entries.containsKey(peer) && !isProtected(peer, entry)) {
            addSource(peer, entry, source);
        }
        return moved && entries.containsKey(peer);
    }

    /** Notes another source of a known peer. The peer stays as long as one of its sources has room for it. */
    synchronized void confirm(PeerId peer, AddressRange source) {
        Entry entry = entries.get(peer);
        if (entry != null && !isProtected(peer, entry)) {
            addSource(peer, entry, source);
        }
    }

    /** Notes that a peer sent its own record, so that it may be advertised. */
    synchronized void sentByPeer(PeerId peer) {
        Entry entry = entries.get(peer);
        if (entry != null) {
            entry.sentByPeer = true;
        }
    }

    /** Whether the peer may be advertised: a validator, or one to which this node was connected. */
    private boolean mayAdvertise(PeerId peer, Entry entry) {
        return entry.sentByPeer || isProtected(peer, entry);
    }

    /** Whether the peer is kept however many others are added. */
    private boolean isProtected(PeerId peer, Entry entry) {
        return entry.reachedIn != null
                || entry.consensusKey()
                        .map(validators::get)
                        .filter(peer::equals)
                        .isPresent();
    }

    private void addSource(PeerId peer, Entry entry, AddressRange source) {
        if (entry.sources.size() == MAX_SOURCES) {
            return;
        }
        heard += entry.sources.isEmpty() ? 1 : 0;
        entry.sources.add(source);
        Set<PeerId> peers = bySource.computeIfAbsent(source, first -> new LinkedHashSet<>());
        peers.add(peer);
        // Records from disk came from many sources, which are not stored.
        if (peers.size() > MAX_HEARD_FROM_RANGE && !source.equals(AddressRange.NONE)) {
            removeOldest(peers, source);
        }
        while (heard > MAX_HEARD) {
            Map.Entry<AddressRange, Set<PeerId>> most = bySource.entrySet().stream()
                    .max(Comparator.comparingInt(range -> range.getValue().size()))
                    .orElseThrow();
            removeOldest(most.getValue(), most.getKey());
        }
    }

    private void removeOldest(Set<PeerId> peers, AddressRange source) {
        PeerId oldest = peers.iterator().next();
        Entry entry = entry(oldest);
        removeSource(oldest, entry, source);
        if (entry.sources.isEmpty()) {
            entries.remove(oldest);
            changes++;
        }
    }

    private void removeSource(PeerId peer, Entry entry, AddressRange source) {
        entry.sources.remove(source);
        heard -= entry.sources.isEmpty() ? 1 : 0;
        bySource.computeIfPresent(source, (range, peers) -> {
            peers.remove(peer);
            return peers.isEmpty() ? null : peers;
        });
    }

    private Entry entry(PeerId peer) {
        Entry entry = entries.get(peer);
        if (entry == null) {
            throw new IllegalStateException("peer " + peer + " is indexed, but not in the book");
        }
        return entry;
    }

    /** Updates a peer's sources after its protection changed: a protected peer needs none, another one at least one. */
    private void updateSources(PeerId peer) {
        Entry entry = entry(peer);
        if (isProtected(peer, entry)) {
            List.copyOf(entry.sources).forEach(source -> removeSource(peer, entry, source));
        } else if (entry.sources.isEmpty()) {
            addSource(peer, entry, AddressRange.NONE);
        }
    }

    /** Sets the validators of the current set. */
    public synchronized void validators(Set<PublicKey> keys) {
        consensusKeys = new HashSet<>(keys);
        assignValidators();
    }

    private void assignValidators() {
        Set<PeerId> former = new LinkedHashSet<>(validators.values());
        validators.clear();
        entries.forEach((peer, entry) -> entry.consensusKey()
                .filter(consensusKeys::contains)
                .ifPresent(key -> validators.merge(key, peer, this::newer)));
        Map<String, List<PublicKey>> hosts = new TreeMap<>();
        validators.forEach((key, peer) -> entry(peer).record.addresses().stream()
                .flatMap(address -> address.ipAddress().stream())
                .map(PeerBook::host)
                .distinct()
                .forEach(host ->
                        hosts.computeIfAbsent(host, first -> new ArrayList<>()).add(key)));
        validatorHosts = hosts;
        // Current validators are updated first. A former validator now needs an ordinary slot in the book, and must
        // not evict a peer that has just become a validator.
        validators.values().forEach(this::updateSources);
        former.forEach(this::updateSources);
    }

    /** The peer with the newer record, of two with the same consensus key: the validator may have a new node key. */
    private PeerId newer(PeerId one, PeerId other) {
        return entry(one).record.number() < entry(other).record.number() ? other : one;
    }

    /** The peers of the current set's validators, in random order. */
    public synchronized List<PeerId> validators() {
        return shuffled(validators.values());
    }

    /** The consensus key that a peer's record proves, if any. */
    public Optional<PublicKey> consensusKey(PeerId peer) {
        return record(peer).flatMap(PeerRecord::validator).map(Hello.ValidatorProof::key);
    }

    /** The peer of a validator of the current set, if it is known. */
    public synchronized Optional<PeerId> peerOf(PublicKey validator) {
        return Optional.ofNullable(validators.get(validator));
    }

    /** The validators of the current set that have announced this address. */
    public List<PublicKey> validatorsAt(InetAddress address) {
        return List.copyOf(validatorHosts.getOrDefault(host(address), List.of()));
    }

    private static String host(InetAddress address) {
        return HexFormat.of().formatHex(address.getAddress());
    }

    /** The peers to dial, in order: first the anchors, then reached peers and others by turns. */
    public synchronized List<PeerId> candidates() {
        List<PeerId> known = List.copyOf(reached);
        int anchors = Math.min(ANCHORS, known.size());
        List<PeerId> order = new ArrayList<>(known.subList(0, anchors));
        List<PeerId> others = shuffled(known.subList(anchors, known.size()));
        List<PeerId> untrustedPeers = shuffled(entries.entrySet().stream()
                .filter(entry -> !entry.getValue().sources.isEmpty())
                .map(Map.Entry::getKey)
                .toList());
        for (int i = 0; i < Math.max(others.size(), untrustedPeers.size()); i++) {
            if (i < others.size()) {
                order.add(others.get(i));
            }
            if (i < untrustedPeers.size()) {
                order.add(untrustedPeers.get(i));
            }
        }
        return order;
    }

    /**
     * What to ask for to find validators: the keys of up to {@code count} validators of the current set of which no
     * peer is known, in random order.
     *
     * @param connected the validators to which this node is connected; it need not find them
     */
    synchronized List<Hash> missing(Set<PublicKey> connected, int count) {
        Optional<PublicKey> self = own.consensusKey();
        List<PublicKey> missing = new ArrayList<>(consensusKeys);
        missing.removeIf(
                key -> validators.containsKey(key) || connected.contains(key) || self.equals(Optional.of(key)));
        // The order of a set differs between processes, and the same seed must choose the same keys.
        Collections.sort(missing);
        Collections.shuffle(missing, random);
        return missing.stream().limit(count).map(PeerBook::target).toList();
    }

    private static Hash target(PublicKey key) {
        return Sha256.hash(key.toBytes());
    }

    private static BigInteger number(Hash hash) {
        return new BigInteger(1, hash.toBytes());
    }

    /**
     * The records nearest to a target, by the distance of Kademlia: the number that is the exclusive or of both hashes.
     * It excludes the same peers as {@link #sample}.
     */
    synchronized List<PeerRecord> nearest(Hash target, int count) {
        BigInteger wanted = number(target);
        return entries.entrySet().stream()
                .filter(entry -> mayAdvertise(entry.getKey(), entry.getValue()))
                .map(Map.Entry::getValue)
                .map(entry -> Map.entry(entry.place.xor(wanted), entry.record))
                .sorted(Map.Entry.comparingByKey())
                .limit(count)
                .map(Map.Entry::getValue)
                .toList();
    }

    private List<PeerId> shuffled(Collection<PeerId> peers) {
        List<PeerId> shuffled = new ArrayList<>(peers);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }

    /**
     * Records to send to other peers, in random order: up to {@code ofEach} validators, then as many peers that this
     * node was connected to. It excludes peers known only from third parties, so that fake ones do not spread.
     */
    synchronized List<PeerRecord> sample(int ofEach) {
        List<PeerId> seen = shuffled(entries.entrySet().stream()
                .filter(entry -> entry.getValue().sentByPeer || entry.getValue().reachedIn != null)
                .map(Map.Entry::getKey)
                .toList());
        // Validators come first, since the end of a long list is not sent.
        return Stream.concat(validators().stream().limit(ofEach), seen.stream().limit(ofEach))
                .distinct()
                .map(peer -> entry(peer).record)
                .toList();
    }

    /**
     * All records. Peers that are neither validators nor reached come first, so that they are also the first to be
     * removed after the records were read again.
     */
    synchronized List<PeerRecord> records() {
        return entries.values().stream()
                .sorted(Comparator.comparing(entry -> entry.sources.isEmpty()))
                .map(entry -> entry.record)
                .toList();
    }

    /** The reached peers, the one known longest first. */
    synchronized List<Reached> reached() {
        return reached.stream()
                .map(peer -> new Reached(
                        peer, Optional.ofNullable(entry(peer).reachedIn).orElse(AddressRange.NONE)))
                .toList();
    }

    /** A counter that grows when {@link #records} or {@link #reached()} change. */
    synchronized long changes() {
        return changes;
    }

    public synchronized Optional<PeerRecord> record(PeerId peer) {
        return Optional.ofNullable(entries.get(peer)).map(entry -> entry.record);
    }

    public synchronized void failed(PeerId peer) {
        Entry entry = entries.get(peer);
        if (entry != null && entry.failures < MAX_FAILURES) {
            entry.failures++;
        }
    }

    /** Notes that this node has dialled and reached a peer. */
    public synchronized void reached(Reached one) {
        Entry entry = entries.get(one.peer());
        if (entry == null) {
            return;
        }
        entry.failures = 0;
        if (entry.reachedIn != null) {
            return;
        }
        List<PeerId> sameRange = reached.stream()
                .filter(peer -> one.range().equals(entry(peer).reachedIn))
                .toList();
        boolean rangeIsFull = sameRange.size() >= MAX_REACHED_IN_RANGE;
        if (!rangeIsFull && reached.size() < MAX_REACHED) {
            addReached(one, entry);
            return;
        }
        Optional<PeerId> replaceable = (rangeIsFull ? sameRange : reached)
                .stream().filter(peer -> entry(peer).failures >= MAX_FAILURES).findFirst();
        replaceable.ifPresent(peer -> {
            addReached(one, entry);
            entry(peer).reachedIn = null;
            reached.remove(peer);
            updateSources(peer);
        });
    }

    private void addReached(Reached one, Entry entry) {
        entry.reachedIn = one.range();
        reached.add(one.peer());
        updateSources(one.peer());
        changes++;
    }

    public synchronized int size() {
        return entries.size();
    }
}
