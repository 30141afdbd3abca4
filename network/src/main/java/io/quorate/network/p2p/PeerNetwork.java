package io.quorate.network.p2p;

import io.quorate.api.net.HostResolver;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.admission.AdmissionPolicy;
import io.quorate.network.p2p.admission.Principal;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.connection.Traffic;
import io.quorate.network.p2p.discovery.PeerBook;
import io.quorate.network.p2p.discovery.PeerFiles;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.gossip.Reputation.Sanction;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.sending.SendScheduler;
import io.quorate.protocol.sending.UplinkGauge;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The TCP network of peers: finds peers, keeps connections to them, sends and receives messages. All methods are
 * thread-safe. None blocks except {@link #start} and {@link #close}. Before {@link #start} there are no peers, so
 * messages go nowhere.
 */
public final class PeerNetwork implements Network, AutoCloseable {
    /**
     * Receives events on the event loops, so it must not block. The events of one peer are in order: connected,
     * received messages, disconnected. When one connection replaces another, disconnected and connected come in
     * between.
     */
    public interface Listener {
        /** A peer is connected. */
        void connected(PeerId peer, PeerInfo info);

        /** A peer is disconnected. */
        void disconnected(PeerId peer, PeerInfo info);

        /** Takes the place of {@link #disconnected} if a connection with a new consensus key follows at once. */
        default void renewing(PeerId peer, PeerInfo info) {
            disconnected(peer, info);
        }

        /** A peer sent a message of this size. Only its format has been checked. */
        void received(PeerId peer, Message message, int bytes);

        /** A connection failed or was refused. Anybody can cause any number of these events. */
        void refused(FailedConnection connection);

        /** A peer committed a fault. Anybody who is connected can cause any number of these events. */
        void faulted(FaultReport report);
    }

    private final Identity identity;
    private final NetworkConfig config;
    private final MessageCodec codec;
    private final LimitTree limits;
    private final HostResolver resolver;
    private final SendScheduler<WireEncoding.Encoded> sending;
    private final SecureRandom random = new SecureRandom();
    private final PeerBook book;
    private final PeerTable peerTable;
    private final Reputation reputation;
    private final ThreadLocal<Optional<SendBatch>> batches = ThreadLocal.withInitial(Optional::empty);
    private Optional<PeerFiles> files = Optional.empty();
    private volatile @Nullable Connector connector;

    /**
     * Creates a network that is not started yet. It uses no sockets, threads or files.
     *
     * @param limits counts what peers make this node hold and spend
     */
    public PeerNetwork(Identity identity, NetworkConfig config, MessageCodec codec, LimitTree limits) {
        this(identity, config, codec, limits, HostResolver.SYSTEM);
    }

    PeerNetwork(Identity identity, NetworkConfig config, MessageCodec codec, LimitTree limits, HostResolver resolver) {
        this.resolver = resolver;
        this.limits = limits;
        this.identity = identity;
        this.config = config;
        this.codec = codec;
        this.sending = new SendScheduler<>(limits, new WireEncoding(codec));
        this.book = new PeerBook(identity, random);
        this.reputation = new Reputation(
                System::currentTimeMillis,
                config.times().initialBan(),
                config.times().maxBan());
        this.peerTable = new PeerTable(id(), config, reputation);
    }

    /**
     * Starts listening and dialling. Call once.
     *
     * @throws IOException with a line that tells the operator what to do, if the node can't listen on the address
     */
    public void start(Listener listener) throws IOException {
        Connector started = new Connector(
                identity,
                config,
                codec,
                limits,
                sending,
                listener,
                peerTable,
                reputation,
                book,
                random,
                resolver,
                this::penalize);
        connector = started;
        files = config.directory().map(directory -> PeerFiles.open(directory, book, reputation));
        started.start();
    }

    private Connector connector() {
        Connector started = connector;
        if (started == null) {
            throw new IllegalStateException("the network is not started");
        }
        return started;
    }

    @Override
    public void send(PeerId peer, Message message) {
        peerTable.find(peer).ifPresent(connection -> connection.send(message, batches.get()));
    }

    @Override
    public void gossip(PeerId peer, List<PendingTransaction> transactions) {
        peerTable.find(peer).ifPresent(connection -> connection.gossip(transactions, batches.get()));
    }

    @Override
    public boolean hasRoom(PeerId peer, TrafficClass traffic) {
        return peerTable
                .find(peer)
                .map(connection -> connection.outlet().hasRoom(traffic))
                .orElse(true);
    }

    @Override
    public boolean isOnItsWay(PeerId peer, BlockId block, Duration transit) {
        return peerTable
                .find(peer)
                .filter(connection -> connection.outlet().isOnItsWay(block, transit))
                .isPresent();
    }

    /** Returns how fast this node has sent lately, once that is measured. */
    public Optional<UplinkGauge.Usage> uplink() {
        return sending.gauge().usage();
    }

    /** Returns how fast this node has sent lately, if its link was full. */
    public Optional<UplinkGauge.Congestion> congestion() {
        return sending.gauge().congestion();
    }

    @Override
    public void broadcast(Message message) {
        peerTable.connections().forEach(connection -> connection.send(message, batches.get()));
    }

    @Override
    public void batch(Runnable sends) {
        SendBatch batch = new SendBatch();
        batches.set(Optional.of(batch));
        try {
            sends.run();
        } finally {
            batches.set(Optional.empty());
            batch.flush();
        }
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        Optional<String> member = peerTable.member(peer);
        Sanction sanction = reputation.penalize(peer, peerFault, member.isPresent() || peerTable.isReserved(peer));
        member.ifPresent(name -> limits.offenders().faulted(name, peerFault.label()));
        connector().environment().listener().faulted(new FaultReport(peer, member, peerFault, reason, sanction));
        if (sanction instanceof Sanction.Ban ban) {
            peerTable
                    .find(peer)
                    .ifPresent(connection ->
                            connection.refuse(ConnectionRefusal.banned(ban.time(), Optional.of(peerFault))));
        } else if (sanction instanceof Sanction.Disconnect) {
            peerTable.find(peer).ifPresent(connection -> connection.disconnect(peerFault.label()));
        }
    }

    /**
     * Adds a peer that the node dials whenever it is not connected, until the node stops.
     *
     * @param address with its peer id
     * @return completes soon, on a thread of the network: false if the peer is this node, the address is known already,
     *     or a limit is reached
     */
    public CompletableFuture<Boolean> add(Multiaddr address) {
        if (address.peer().isEmpty()) {
            throw new IllegalArgumentException(
                    "address " + address + " lacks its peer id: add /p2p/PEER_ID at the end");
        }
        return connector().dialer().add(address);
    }

    /** Replaces the reserved peers. Each address needs a peer id. */
    public void reserve(List<Multiaddr> addresses) {
        peerTable.reserve(addresses);
        connector().dialer().reserve(addresses);
        if (config.reservedOnly()) {
            peerTable.connections().stream()
                    .filter(connection -> !peerTable.isReserved(connection.id()))
                    .forEach(connection ->
                            connection.refuse(ConnectionRefusal.of(ConnectionRefusal.Cause.RESERVED_ONLY)));
        }
    }

    /**
     * Bans a member or a peer for a time at the operator's request, and closes its connections.
     *
     * @return whom the ban names, which is the member if the peer has one; empty for a reserved peer of no member,
     *     which is never banned
     */
    public Optional<BanTarget> ban(BanTarget requested, Duration time) {
        BanTarget target = resolve(requested);
        if (target instanceof BanTarget.Peer peer && peerTable.isReserved(peer.id())) {
            return Optional.empty();
        }
        reputation.ban(target, time);
        peerTable.review();
        return Optional.of(target);
    }

    /** Lifts the ban of a member, or those of a peer and of its member. Returns whom the lifted bans named. */
    public List<BanTarget> unban(BanTarget requested) {
        List<BanTarget> lifted = new ArrayList<>();
        for (BanTarget target : List.of(requested, resolve(requested))) {
            if (reputation.unban(target)) {
                lifted.add(target);
            }
        }
        wakeDialer();
        return lifted;
    }

    /** Replaces a peer by its member, if the chain, a connection or the peer's record shows one. */
    private BanTarget resolve(BanTarget target) {
        if (!(target instanceof BanTarget.Peer peer)) {
            return target;
        }
        Optional<String> member = peerTable.member(peer.id());
        if (member.isEmpty() && !peerTable.isConnected(peer.id())) {
            member = peerTable
                    .decide(peer.id(), book.consensusKey(peer.id()))
                    .principal()
                    .member();
        }
        return member.isPresent() ? new BanTarget.Member(member.get()) : target;
    }

    /** A ban by the operator, and its remaining time. */
    public record Ban(BanTarget target, Duration left) {}

    /** The members and configured peers that have lately refused this node and not accepted it since, by name. */
    public List<ReceivedRefusals.Refused> refusals() {
        return peerTable.refusals().recent();
    }

    /** The operator's bans that are in force, oldest first. */
    public List<Ban> bans() {
        return reputation.operatorBans().stream()
                .flatMap(ban -> inForce(ban.target()).stream())
                .toList();
    }

    /** The operator's ban that separates this node from a validator of the current set, if there is one. */
    public Optional<Ban> banOf(PublicKey validator) {
        String member = peerTable.policy().roster().consensusKeys().get(validator);
        if (member == null || identity.consensusKey().equals(Optional.of(validator))) {
            return Optional.empty();
        }
        Optional<Ban> ofMember = inForce(new BanTarget.Member(member));
        Optional<PeerId> peer = book.peerOf(validator);
        if (ofMember.isPresent() || peer.isEmpty() || peerTable.isReserved(peer.get())) {
            return ofMember;
        }
        // The peer id may have been banned before this node knew its member.
        return inForce(new BanTarget.Peer(peer.get()));
    }

    private Optional<Ban> inForce(BanTarget target) {
        return reputation.bannedByOperator(target).map(left -> new Ban(target, left));
    }

    /** Sets the validators of the current set, which have slots of their own. */
    public void validators(Set<PublicKey> keys) {
        peerTable.validators(keys);
        book.validators(keys);
        wakeDialer();
    }

    /** Replaces the policy that says who may connect, and drops the peers that it refuses. At first everybody may. */
    public void admit(AdmissionPolicy policy) {
        if (peerTable.admit(policy)) {
            wakeDialer();
        }
    }

    /** Whose connection a peer's is; the public's if it is not connected. It changes with the policy. */
    public Principal principal(PeerId peer) {
        return peerTable.find(peer).map(PeerConnection::principal).orElse(Principal.PUBLIC);
    }

    /** The member of a peer that is connected or has left recently. */
    public Optional<String> member(PeerId peer) {
        return peerTable.member(peer);
    }

    private void wakeDialer() {
        Connector started = connector;
        if (started != null) {
            started.dialer().wake();
        }
    }

    /**
     * Announces this node's new consensus key. A connection proves only the key of its handshake, so each is replaced.
     * The old connection carries messages until the new one is open, if this node can dial the peer.
     */
    public void reintroduce() {
        connector().reintroduce();
    }

    /** The connected peers. */
    public List<PeerInfo> peers() {
        return peerTable.connections().stream().map(PeerConnection::info).toList();
    }

    /** A connected peer. */
    public Optional<PeerInfo> peer(PeerId id) {
        return peerTable.find(id).map(PeerConnection::info);
    }

    /** All peers for which {@link #isNamed} holds. */
    public Set<PeerId> named() {
        return peerTable.named();
    }

    /** Whether the operator named a peer, as a bootnode, as reserved or while the node runs. */
    public boolean isNamed(PeerId peer) {
        return peerTable.isNamed(peer);
    }

    /** The tree in which the peers have their scopes. */
    public LimitTree limits() {
        return limits;
    }

    /** Returns the limits of this node, with the scopes of its peers. */
    public PeerLimits peerLimits() {
        return new PeerLimits(limits(), this::scope);
    }

    /** The scope that a peer got at its admission, which outlasts its connection; a public one if it is unknown. */
    public ResourceScope scope(PeerId peer) {
        return peerTable
                .scope(peer)
                .orElseGet(() -> Origin.UNKNOWN.publicScope().connection(peer.toString()));
    }

    /** The key that a connected peer proved, if it is that of a current validator. */
    public Optional<PublicKey> validator(PeerId peer) {
        return peerTable.validator(peer);
    }

    /** The port on which the node accepts connections. */
    public int port() {
        return connector().address().getPort();
    }

    /** This node's peer id. */
    public PeerId id() {
        return identity.nodeKey().peerId();
    }

    /** Counters of sent and received bytes. */
    public Traffic traffic() {
        return connector().environment().traffic();
    }

    /** Number of peers with a known signed record; the first record comes from a connected peer. */
    public int known() {
        return book.size();
    }

    /** Number of inbound connections whose handshake is not complete. */
    int handshakes() {
        return connector().handshakes();
    }

    /** Closes all connections and stops the threads, within about two seconds. */
    @Override
    public void close() {
        Connector started = connector;
        if (started != null) {
            started.close();
            files.ifPresent(PeerFiles::close);
        }
    }
}
