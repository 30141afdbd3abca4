package io.quorate.network.p2p;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.admission.AdmissionDecision;
import io.quorate.network.p2p.admission.AdmissionPolicy;
import io.quorate.network.p2p.admission.Principal;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.network.transport.AddressRange;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.limits.PeerMemory;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.PeerId;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The connected peers: one connection each, within the limits on slots. Changes take a lock. Reads, which every send
 * needs, take none.
 */
final class PeerTable {
    /** Called with the connection that the new one replaces, if any. */
    interface Registered {
        void registered(Optional<PeerConnection> old);
    }

    /**
     * One address range may use only an eighth of the outbound slots, because a node relies on the peers that it chose.
     */
    private static final int OUTBOUND_RANGE_DIVISOR = 8;

    /**
     * Each peer has its own send queues and its own share of the mempool, so a validator must not be many peers. The
     * second node is one that replaces the first, or a duplicate that must be told to stop signing.
     */
    static final int MAX_NODES_PER_VALIDATOR = 2;

    /** Inbound slots of a closed node for {@linkplain AdmissionDecision.Provisional provisional} peers. */
    static final int PROVISIONAL_SLOTS = 4;

    private static final int MAX_DEPARTED = 1_024;

    private final PeerId own;
    private final NetworkConfig config;
    private final Reputation reputation;
    private volatile Set<PeerId> reserved;
    private final ReceivedRefusals refusals;

    /** Peers that the operator named without reserving them: bootnodes, and peers added while the node runs. */
    private final Set<PeerId> named = ConcurrentHashMap.newKeySet();

    /** The peers that have left. Their messages may still wait to be answered, or prove to be invalid. */
    private final PeerMemory<Departed> departed = new PeerMemory<>(MAX_DEPARTED);

    private volatile Map<PeerId, PeerConnection> open = Map.of();
    private volatile Set<PublicKey> validators = Set.of();
    private AdmissionPolicy given = AdmissionPolicy.OPEN;
    /** The given policy with the validators. */
    private volatile AdmissionPolicy policy = given;

    private record Departed(Optional<String> member, ResourceScope scope) {}

    PeerTable(PeerId own, NetworkConfig config, Reputation reputation) {
        this.own = own;
        this.config = config;
        this.reputation = reputation;
        this.reserved = peers(config.reserved());
        this.refusals = new ReceivedRefusals(config.times().redial(), System::nanoTime);
        this.named.addAll(peers(config.bootnodes()));
    }

    private static Set<PeerId> peers(List<Multiaddr> addresses) {
        return addresses.stream().flatMap(address -> address.peer().stream()).collect(Collectors.toSet());
    }

    /** Replaces the reserved peers. */
    void reserve(List<Multiaddr> addresses) {
        reserved = peers(addresses);
        review();
    }

    ReceivedRefusals refusals() {
        return refusals;
    }

    /** Records that a peer refuses this node. It may not have proved a consensus key, so its node key identifies it. */
    void refusedBy(PeerId peer, ConnectionRefusal refusal) {
        refusals.add(peer, decide(peer, Optional.empty()).principal(), refusal);
    }

    /** Adds or removes a peer that the operator named. */
    void setNamed(PeerId peer, boolean wanted) {
        if (wanted) {
            named.add(peer);
        } else {
            named.remove(peer);
        }
        review();
    }

    Collection<PeerConnection> connections() {
        return open.values();
    }

    Optional<PeerConnection> find(PeerId peer) {
        return Optional.ofNullable(open.get(peer));
    }

    boolean isConnected(PeerId peer) {
        return open.containsKey(peer);
    }

    boolean isReserved(PeerId peer) {
        return reserved.contains(peer);
    }

    /** Whether the operator named the peer. */
    boolean isNamed(PeerId peer) {
        return isReserved(peer) || named.contains(peer);
    }

    /** All peers that the operator named. */
    Set<PeerId> named() {
        return Stream.concat(reserved.stream(), named.stream()).collect(Collectors.toSet());
    }

    /** Sets the validators of the current set, which have slots of their own. */
    synchronized void validators(Set<PublicKey> keys) {
        validators = Collections.unmodifiableSet(new HashSet<>(keys));
        apply();
    }

    /** Replaces the policy, also for the peers that are connected. False if it is the same. */
    synchronized boolean admit(AdmissionPolicy next) {
        if (next.equals(given)) {
            return false;
        }
        given = next;
        apply();
        return true;
    }

    private void apply() {
        policy = given.withValidators(validators);
        review();
    }

    AdmissionPolicy policy() {
        return policy;
    }

    /** What the policy says about a peer that proves this consensus key. */
    AdmissionDecision decide(PeerId peer, Optional<PublicKey> consensusKey) {
        return policy.decide(PeerIds.publicKey(peer), consensusKey, isNamed(peer));
    }

    /** The member of a peer that is connected, has left recently, or has a member's node key. */
    synchronized Optional<String> member(PeerId peer) {
        return find(peer)
                .map(PeerConnection::principal)
                .orElseGet(() -> decide(peer, Optional.empty()).principal())
                .member()
                .or(() -> departed.get(peer).flatMap(Departed::member).filter(any -> !isConnected(peer)));
    }

    /** The scope of a peer that is connected or has left recently. */
    Optional<ResourceScope> scope(PeerId peer) {
        return find(peer).map(PeerConnection::scope).or(() -> departed.get(peer).map(Departed::scope));
    }

    /** The remaining time of the ban that applies to a peer that proves this consensus key (network.md, Defence). */
    Optional<Duration> banned(PeerId peer, Optional<PublicKey> consensusKey) {
        Optional<String> member = decide(peer, consensusKey).principal().member();
        if (member.isPresent()) {
            Optional<Duration> left = reputation.bannedByOperator(new BanTarget.Member(member.get()));
            if (left.isPresent()) {
                return left;
            }
        }
        return isReserved(peer) ? Optional.empty() : reputation.banned(peer, member.isPresent());
    }

    private AdmissionDecision decide(PeerId peer, Hello hello) {
        return decide(peer, hello.validator().map(Hello.ValidatorProof::key));
    }

    /** Applies the policy and the bans to the connected peers. */
    synchronized void review() {
        for (PeerConnection connection : open.values()) {
            Optional<Duration> ban = banned(connection.id(), connection.consensusKey());
            if (ban.isEmpty()) {
                connection.onDecision(decide(connection.id(), connection.hello()));
            } else if (!connection.isClosing()) {
                connection.refuse(ConnectionRefusal.banned(ban.get(), Optional.empty()));
            }
        }
    }

    /** The key that a connected peer proved, if it is that of a current validator. */
    Optional<PublicKey> validator(PeerId peer) {
        return find(peer).flatMap(PeerConnection::consensusKey).filter(validators::contains);
    }

    /** Number of connections in one direction that use a slot. */
    long slotsTaken(boolean inbound) {
        return slotHolders(inbound).count();
    }

    private Stream<PeerConnection> slotHolders(boolean inbound) {
        return open.values().stream()
                .filter(peer -> peer.inbound() == inbound
                        && !peer.isClosing()
                        && !hasOwnSlot(peer.id(), inbound, peer.hello(), peer.decision()));
    }

    /**
     * Whether the peer is a validator of the current set or reserved. Anybody can create the keys of any other peer.
     */
    boolean isTrusted(PeerId peer, Hello hello) {
        return isReserved(peer)
                || hello.validator()
                        .filter(proof -> validators.contains(proof.key()))
                        .isPresent();
    }

    /**
     * Why a peer that has sent its hello must be refused; empty if it need not be.
     *
     * @param remote the connection's remote address
     */
    Optional<ConnectionRefusal> refusal(PeerId peer, boolean inbound, Hello hello, SocketAddress remote) {
        Optional<Duration> ban = banned(peer, hello.validator().map(Hello.ValidatorProof::key));
        if (ban.isPresent()) {
            return Optional.of(ConnectionRefusal.banned(ban.get(), Optional.empty()));
        }
        if (decide(peer, hello) instanceof AdmissionDecision.Denied refused) {
            return Optional.of(ConnectionRefusal.of(refused.cause()));
        }
        // A second process with the same node key, such as a cloned machine, must not replace the live connection of
        // the original. The original could then not tell it that the key is in use.
        return refusalBySlots(peer, inbound, hello, remote)
                .or(() -> find(peer)
                        .filter(existing -> hello.instance() != existing.hello().instance() && existing.isAlive())
                        .map(PeerConnection::refuseRival));
    }

    private Optional<ConnectionRefusal> refusalBySlots(
            PeerId peer, boolean inbound, Hello hello, SocketAddress remote) {
        PeerConnection existing = open.get(peer);
        if (existing != null && !isPreferred(peer, inbound, hello, existing)) {
            return Optional.of(ConnectionRefusal.of(ConnectionRefusal.Cause.DUPLICATE));
        }
        if (config.reservedOnly() && !isReserved(peer)) {
            return Optional.of(ConnectionRefusal.of(ConnectionRefusal.Cause.RESERVED_ONLY));
        }
        if (!isNamed(peer) && othersWithKey(peer, hello) >= MAX_NODES_PER_VALIDATOR) {
            return Optional.of(ConnectionRefusal.of(ConnectionRefusal.Cause.CONSENSUS_KEY_IN_USE));
        }
        if (!needsSlot(peer, inbound, hello)) {
            return Optional.empty();
        }
        if (isFull(inbound)
                && !(inbound && connectionToReplace(Origin.of(remote)).isPresent())) {
            // An unknown node learns how to be admitted, which is of more use than waiting for a slot.
            return Optional.of(ConnectionRefusal.of(
                    inbound && policy.isClosed()
                            ? ConnectionRefusal.Cause.NOT_A_MEMBER
                            : ConnectionRefusal.Cause.FULL));
        }
        if (!inbound && fullRanges().contains(Origin.of(remote).network())) {
            return Optional.of(ConnectionRefusal.of(ConnectionRefusal.Cause.RANGE_FULL));
        }
        return Optional.empty();
    }

    /**
     * A connection takes over the slot of the one that it replaces, unless that is closing or of the other direction.
     */
    private boolean needsSlot(PeerId peer, boolean inbound, Hello hello) {
        return !hasOwnSlot(peer, inbound, hello, decide(peer, hello))
                && slotHolders(inbound).noneMatch(holder -> holder.id().equals(peer));
    }

    private boolean isFull(boolean inbound) {
        int inboundSlots =
                policy.isClosed() ? PROVISIONAL_SLOTS : config.limits().inbound();
        return slotsTaken(inbound) >= (inbound ? inboundSlots : config.limits().outbound());
    }

    /**
     * The inbound connection that a newcomer replaces when all slots are taken: one of the network with the most, or
     * else one of the newcomer's own network, if that makes the shares more equal. In that network the host with the
     * most loses its newest connection. So early connections, and many of one host, cannot keep others out.
     */
    private Optional<PeerConnection> connectionToReplace(Origin newcomer) {
        Map<AddressRange, List<PeerConnection>> networks = slotHolders(true)
                .collect(Collectors.groupingBy(peer -> peer.origin().network()));
        List<PeerConnection> own = networks.getOrDefault(newcomer.network(), List.of());
        List<PeerConnection> largest = largest(networks);
        if (largest.size() > own.size() + 1) {
            return Optional.of(newest(largest(byHost(largest))));
        }
        Map<AddressRange, List<PeerConnection>> hosts = byHost(own);
        return Optional.of(largest(hosts))
                .filter(most -> most.size()
                        > hosts.getOrDefault(newcomer.host(), List.of()).size() + 1)
                .map(PeerTable::newest);
    }

    private static Map<AddressRange, List<PeerConnection>> byHost(List<PeerConnection> network) {
        return network.stream()
                .collect(Collectors.groupingBy(peer -> peer.origin().host()));
    }

    private static List<PeerConnection> largest(Map<AddressRange, List<PeerConnection>> groups) {
        return groups.values().stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    private static PeerConnection newest(List<PeerConnection> connections) {
        return connections.getLast();
    }

    /** The networks that have used up their share of the outbound slots. */
    Set<AddressRange> fullRanges() {
        int most = Math.max(1, config.limits().outbound() / OUTBOUND_RANGE_DIVISOR);
        Map<AddressRange, Long> taken = slotHolders(false)
                .collect(Collectors.groupingBy(peer -> peer.origin().network(), Collectors.counting()));
        taken.values().removeIf(count -> count < most);
        return taken.keySet();
    }

    /**
     * Registers a connection after its handshake, or returns why it must be closed. This method and {@link #remove} run
     * their callbacks under the lock, so the events of one peer are in order on whatever threads they occur.
     */
    synchronized Optional<ConnectionRefusal> register(PeerConnection connection, Registered callback) {
        Optional<ConnectionRefusal> refusal =
                refusal(connection.id(), connection.inbound(), connection.hello(), connection.remote());
        if (refusal.isPresent()) {
            return refusal;
        }
        if (connection.inbound() && isFull(true) && needsSlot(connection.id(), true, connection.hello())) {
            connectionToReplace(connection.origin())
                    .ifPresent(other -> other.refuse(ConnectionRefusal.of(ConnectionRefusal.Cause.EVICTED)));
        }
        connection.admit(decide(connection.id(), connection.hello()));
        withKeyOf(connection.id(), connection.hello()).forEach(PeerConnection::noticeClone);
        Map<PeerId, PeerConnection> changed = new LinkedHashMap<>(open);
        PeerConnection old = changed.put(connection.id(), connection);
        open = Collections.unmodifiableMap(changed);
        callback.registered(Optional.ofNullable(old));
        return Optional.empty();
    }

    /** Removes a closed connection. Runs the callback if this was the peer's registered connection. */
    synchronized void remove(PeerConnection connection, Runnable callback) {
        if (open.get(connection.id()) != connection) {
            return;
        }
        Map<PeerId, PeerConnection> changed = new LinkedHashMap<>(open);
        changed.remove(connection.id());
        ResourceScope scope = connection.scope();
        departed.put(connection.id(), scope, new Departed(connection.principal().member(), scope));
        open = Collections.unmodifiableMap(changed);
        callback.run();
    }

    /**
     * Whether a new connection replaces the existing one to the same peer. Both sides decide by the same facts, so they
     * keep the same connection: that of a restarted peer, or with a new consensus key; else the one dialled by the
     * smaller peer id; of two dialled by the same side, the newer.
     */
    private boolean isPreferred(PeerId peer, boolean inbound, Hello hello, PeerConnection existing) {
        if (hello.instance() != existing.hello().instance() || existing.isRenewedBy(hello)) {
            return true;
        }
        if (inbound == existing.inbound()) {
            return true;
        }
        PeerId dialler = inbound ? peer : own;
        PeerId other = inbound ? own : peer;
        return dialler.compareTo(other) < 0;
    }

    /**
     * Whether the peer uses none of the limited slots. Of several peers with the same consensus key only the first has
     * the validator's slot. The chain bounds the number of members' nodes, so each may dial in.
     */
    private boolean hasOwnSlot(PeerId peer, boolean inbound, Hello hello, AdmissionDecision decision) {
        boolean ofMember = decision.principal() instanceof Principal.Member
                && (policy.isClosed() || policy.roster().nodeKeys().containsKey(PeerIds.publicKey(peer)));
        return isNamed(peer) || (inbound && ofMember) || (isTrusted(peer, hello) && othersWithKey(peer, hello) == 0);
    }

    /** Number of other connected peers that proved the consensus key of this hello. */
    private long othersWithKey(PeerId peer, Hello hello) {
        return withKeyOf(peer, hello).count();
    }

    private Stream<PeerConnection> withKeyOf(PeerId peer, Hello hello) {
        Optional<PublicKey> key = hello.validator().map(Hello.ValidatorProof::key);
        return open.values().stream()
                .filter(other -> key.isPresent()
                        && !other.id().equals(peer)
                        && other.consensusKey().equals(key));
    }
}
