package io.quorate.network.p2p;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.api.net.HostResolver;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.limits.AcceptLimit;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.network.p2p.connection.FrameDecoder;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.connection.PartialMessages;
import io.quorate.network.p2p.connection.Traffic;
import io.quorate.network.p2p.discovery.MulticastDns;
import io.quorate.network.p2p.discovery.OwnRecord;
import io.quorate.network.p2p.discovery.PeerBook;
import io.quorate.network.p2p.discovery.PeerExchange;
import io.quorate.network.p2p.discovery.PeerRecord;
import io.quorate.network.p2p.discovery.PeersMessage;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeCertificate;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.network.p2p.identity.Tls;
import io.quorate.network.transport.Transport;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.ResourceScope.Level;
import io.quorate.protocol.sending.SendScheduler;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the connections of a {@link PeerNetwork}: accepts those of other peers, and dials those that the {@link Dialer}
 * chooses. A {@link Handshake} decides whether a connection is kept. Owns the sockets and the threads.
 */
@SuppressWarnings("FutureReturnValueIgnored") // after a failed write or close the channel is inactive
final class Connector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Connector.class);
    /** Netty and the kernel each take no more while they hold this many unsent bytes, which a vote cannot overtake. */
    private static final int UNSENT_BYTES = 16 * 1024;

    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(UNSENT_BYTES, UNSENT_BYTES);
    private static final int CLOSE_NOTIFY_MS = 200;
    /** Time for a peer to connect again before the next connection is replaced. */
    private static final int RENEWAL_DELAY_MS = 2_000;

    /** The most IP addresses of one name that a dial tries. */
    private static final int MAX_ADDRESSES = 16;

    private static final int STOP_TIMEOUT_MS = 1_000;

    private final Environment environment;
    private final Tls tls;
    private final IoEventLoopGroup group;
    private final EventLoop control;
    /**
     * Resolves host names, each on its own thread, because a resolution may take very long. The dialler limits their
     * number.
     */
    private final ExecutorService names;

    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final LimitTree limits;
    private final Capacity handshakes;
    private final HandshakeScopes handshakeScopes;
    private final PeerBook book;
    private final Random random;
    private final HostResolver resolver;
    private final Dialer dialer;
    private final Channel server;
    private Optional<MulticastDns> mdns = Optional.empty();
    private volatile boolean closed;

    /**
     * Listens. Accepts and dials nothing before {@link #start}.
     *
     * @throws IOException with a line that tells the operator what to do, if the node can't listen on the address
     */
    Connector(
            Identity identity,
            NetworkConfig config,
            MessageCodec codec,
            LimitTree limits,
            SendScheduler<WireEncoding.Encoded> sending,
            PeerNetwork.Listener listener,
            PeerTable peerTable,
            Reputation reputation,
            PeerBook book,
            Random random,
            HostResolver resolver,
            Environment.Penalties penalties)
            throws IOException {
        this.limits = limits;
        this.book = book;
        this.handshakeScopes = new HandshakeScopes(book, peerTable);
        this.random = random;
        this.resolver = resolver;
        this.tls = Tls.forPeers(NodeCertificate.of(identity.nodeKey()));
        int slots = config.limits().handshakes();
        this.handshakes = limits.capacity(
                Resource.PEER_HANDSHAKES, Limit.of(Level.MEMBERS, slots).and(Level.HANDSHAKES, slots));
        this.group = Transport.BEST.eventLoops(config.limits().eventLoops(), "p2p");
        this.names = Executors.newCachedThreadPool(new DefaultThreadFactory("p2p-names", true));
        try {
            this.server = listen(config.listen());
        } catch (IOException e) {
            stopThreads();
            throw e;
        }
        this.control = group.next();
        this.dialer = new Dialer(control, config, identity.nodeKey().peerId(), peerTable, book, random, this::dial);
        this.environment = new Environment(
                identity,
                random.nextLong(),
                address().getPort(),
                config,
                codec,
                listener,
                new Traffic(),
                peerTable,
                reputation,
                new PeerExchange(
                        new OwnRecord(identity, address(), config.announced(), config.reservedOnly()),
                        book,
                        limits.rate(Resource.PEER_RECORDS),
                        dialer::wake,
                        this::scheduleForwarding),
                limits,
                sending,
                new PartialMessages(limits.capacity(Resource.PARTIAL_MESSAGES), System::nanoTime),
                // One thread more than event loops, so that there are always at least two.
                new DecoderPool(codec, limits, config.limits().eventLoops() + 1),
                penalties,
                dialer::wake);
    }

    /** Begins to accept and to dial, and to exchange the addresses of peers. */
    void start() {
        server.config().setAutoRead(true);
        dialer.start();
        control.scheduleWithFixedDelay(environment.partial()::expire, 1, 1, TimeUnit.SECONDS);
        control.scheduleWithFixedDelay(environment.sending()::sample, 1, 1, TimeUnit.SECONDS);
        long exchange = environment.config().times().exchange().toMillis();
        control.scheduleWithFixedDelay(this::sendKnownPeers, exchange, exchange, TimeUnit.MILLISECONDS);
        if (!environment.config().reservedOnly()) {
            findValidators(environment.config().times().initialBackoff().toMillis(), 0);
        }
        if (environment.config().mdns()) {
            mdns = Optional.of(MulticastDns.start(environment.identity(), address(), environment.peerExchange()));
        }
    }

    private void scheduleForwarding() {
        try {
            control.schedule(this::forwardRecords, PeerExchange.FORWARD_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the network is closed: no more records are forwarded");
        }
    }

    private void forwardRecords() {
        List<PeerRecord> records = environment.peerExchange().takeForwarded();
        for (PeerConnection peer : environment.peerTable().connections()) {
            peer.sendRecords(records.stream()
                    .filter(record -> !record.peer().equals(peer.id()))
                    .toList());
        }
    }

    private void sendKnownPeers() {
        List<PeerConnection> peers = List.copyOf(environment.peerTable().connections());
        if (!peers.isEmpty()) {
            peers.get(random.nextInt(peers.size())).sendKnownPeers();
        }
    }

    /**
     * Asks some peers for validators whose addresses are unknown. Backs off while none is found, because a
     * validator may have no address.
     */
    private void findValidators(long pause, int knownBefore) {
        List<PeerConnection> peers = new ArrayList<>(environment.peerTable().connections());
        Collections.shuffle(peers, random);
        Set<PublicKey> connected =
                peers.stream().flatMap(peer -> peer.consensusKey().stream()).collect(Collectors.toSet());
        List<PeersMessage> lookups = environment.peerExchange().lookups(connected);
        int asked = Math.min(lookups.size(), peers.size());
        for (int i = 0; i < asked; i++) {
            peers.get(i).sendPeers(lookups.get(i));
        }
        int known = book.validators().size();
        NetworkConfig.Times times = environment.config().times();
        long next = asked > 0 && known == knownBefore
                ? Math.min(2 * pause, times.maxBackoff().toMillis())
                : times.initialBackoff().toMillis();
        control.schedule(() -> findValidators(next, known), next, TimeUnit.MILLISECONDS);
    }

    /** Dials the peers again. Each new connection replaces one that shows the old consensus key. */
    void reintroduce() {
        environment.peerExchange().renewOwn();
        dialer.wake();
        control.schedule(
                this::disconnectUnrenewed,
                environment.config().times().handshake().toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** Makes the peers that this node could not dial connect again, one after the other. */
    private void disconnectUnrenewed() {
        long delay = 0;
        for (PeerConnection peer : environment.peerTable().connections()) {
            if (!peer.provesOldKey()) {
                continue;
            }
            control.schedule(
                    () -> peer.disconnect("reconnecting to announce the new consensus key"),
                    delay,
                    TimeUnit.MILLISECONDS);
            delay += RENEWAL_DELAY_MS;
        }
    }

    /** The address on which the node accepts connections. */
    InetSocketAddress address() {
        return (InetSocketAddress) server.localAddress();
    }

    Environment environment() {
        return environment;
    }

    Dialer dialer() {
        return dialer;
    }

    /** Number of inbound connections whose handshake is not complete. */
    int handshakes() {
        return Math.toIntExact(handshakes.used());
    }

    private ResourceScope handshakeScope(Channel child) {
        return handshakeScopes.accepted(child.remoteAddress());
    }

    private Channel listen(InetSocketAddress address) throws IOException {
        ChannelFuture bind = new ServerBootstrap()
                .group(group)
                .channel(Transport.BEST.listening())
                .handler(new AcceptLimit(
                        limits.rate(Resource.CONNECTS), limits.capacity(Resource.PEER_SOCKETS), this::handshakeScope))
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, oneReadPerTurn())
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                        AcceptLimit.release(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (bind.isSuccess()) {
            return bind.channel();
        }
        Throwable cause = bind.cause();
        String reason = Transport.reason(cause);
        if (Transport.isPortInUse(cause)) {
            throw new IOException("port " + address.getPort() + " is in use: choose another with --port", cause);
        }
        throw new IOException(
                "can't listen on " + address.getHostString() + " port " + address.getPort() + " (" + reason
                        + "): choose another with --listen-addr and --port",
                cause);
    }

    /** A connection that sends much does not keep the event loop from the others. */
    private static RecvByteBufAllocator oneReadPerTurn() {
        return new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(1);
    }

    private void accept(Channel channel) {
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        if (closed) {
            channel.close();
            return;
        }
        ResourceScope scope = handshakeScope(channel);
        Optional<Lease> slot = handshakes.reserve(scope, 1, channel::close);
        if (slot.isEmpty()) {
            channel.close();
            return;
        }
        slot.get().mark(Lease.State.IDLE); // silent connections must not keep out others of their host
        String address = Multiaddr.of(remote.getAddress(), remote.getPort()).toString();
        FrameDecoder decoder = new FrameDecoder(environment.codec());
        initPipeline(
                channel,
                tls.server(),
                decoder,
                Handshake.incoming(
                        environment, decoder, address, outcome -> slot.get().close()),
                scope);
    }

    /** @param scope pays for reading until the peer is admitted */
    private void initPipeline(
            Channel channel, SslContext context, FrameDecoder decoder, Handshake handshake, ResourceScope scope) {
        NetworkConfig.Times times = environment.config().times();
        channels.add(channel);
        Transport.limitUnsent(channel, UNSENT_BYTES);
        channel.pipeline()
                .addLast(new ReadThrottle(limits.rate(Resource.PEER_READ_TIME), scope))
                .addLast(new ReceiveBufferLimit());
        SslHandler ssl = Tls.addTo(channel.pipeline(), context);
        ssl.setHandshakeTimeoutMillis(0); // the handshake's timeout includes TLS
        ssl.setCloseNotifyFlushTimeoutMillis(CLOSE_NOTIFY_MS);
        channel.pipeline()
                .addLast(new IdleStateHandler(
                        times.idle().toMillis(), times.keepAlive().toMillis(), 0, TimeUnit.MILLISECONDS))
                .addLast(decoder)
                .addLast(handshake);
    }

    private void dial(PeerId peer, Multiaddr address, boolean announced, Handshake.Callback callback) {
        try {
            if (address.isName()) {
                names.execute(() -> lookUp(peer, address, announced, callback));
            } else {
                connect(peer, address, address.resolve(resolver), announced, callback);
            }
        } catch (UnknownHostException e) {
            unreachable(address, Transport.reason(e), announced, callback);
        } catch (RejectedExecutionException e) {
            callback.ended(Handshake.Outcome.FAILED); // closing
        }
    }

    /** Resolves a host name on its own thread, because this may take long. */
    private void lookUp(PeerId peer, Multiaddr address, boolean announced, Handshake.Callback callback) {
        try {
            List<InetSocketAddress> sockets = address.resolve(resolver);
            control.execute(() -> connect(peer, address, sockets, announced, callback));
        } catch (UnknownHostException e) {
            unreachable(address, "cannot resolve " + address.host(), announced, callback);
        } catch (RejectedExecutionException e) {
            LOG.debug("resolved {} after the network was closed", address);
        }
    }

    private void connect(
            PeerId peer,
            Multiaddr address,
            List<InetSocketAddress> sockets,
            boolean announced,
            Handshake.Callback callback) {
        if (closed) {
            return;
        }
        Bootstrap bootstrap = new Bootstrap()
                .group(group)
                .channel(Transport.BEST.connecting())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .option(ChannelOption.RECVBUF_ALLOCATOR, oneReadPerTurn())
                .option(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(environment.config().times().connect().toMillis()))
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channels.add(channel);
                    }
                });
        PeerSearch.Steps steps = new PeerSearch.Steps() {
            @Override
            public void shakeHands(Channel channel, InetSocketAddress socket, Consumer<FailedConnection> unidentified) {
                if (!channel.isActive()) {
                    unidentified.accept(FailedConnection.of(
                            address.toString(), false, "the connection was closed during the handshake"));
                    return;
                }
                FrameDecoder decoder = new FrameDecoder(environment.codec());
                initPipeline(
                        channel,
                        tls.client(),
                        decoder,
                        Handshake.outgoing(environment, decoder, address.toString(), peer, callback, unidentified),
                        handshakeScopes.dialled(peer, socket));
            }

            @Override
            public void unreachable(String reason) {
                Connector.this.unreachable(address, reason, announced, callback);
            }

            @Override
            public void notFound(FailedConnection failure) {
                environment.listener().refused(failure);
                callback.ended(Handshake.Outcome.FAILED);
            }
        };
        new PeerSearch(bootstrap, sockets, sockets.size() > 1 && isKnown(peer) ? MAX_ADDRESSES : 1, random, steps)
                .next();
    }

    /** Anybody can announce a name with many addresses, and must not multiply this node's connections by that. */
    private boolean isKnown(PeerId peer) {
        PeerTable table = environment.peerTable();
        return table.isNamed(peer)
                || book.validators().contains(peer)
                || table.policy().roster().nodeKeys().containsKey(PeerIds.publicKey(peer));
    }

    private void unreachable(Multiaddr address, String reason, boolean announced, Handshake.Callback callback) {
        if (announced && !closed) {
            String line = "unreachable: " + reason + "; retrying";
            environment.listener().refused(FailedConnection.of(address.toString(), false, line));
        }
        callback.ended(Handshake.Outcome.FAILED);
    }

    /** Closes all connections and stops the threads, within about two seconds. */
    @Override
    public void close() {
        closed = true;
        mdns.ifPresent(MulticastDns::close);
        server.close().awaitUninterruptibly(STOP_TIMEOUT_MS);
        channels.close().awaitUninterruptibly(STOP_TIMEOUT_MS);
        environment.decoders().close();
        stopThreads();
    }

    private void stopThreads() {
        names.shutdownNow();
        group.shutdownGracefully(0, STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly(2 * STOP_TIMEOUT_MS);
    }
}
