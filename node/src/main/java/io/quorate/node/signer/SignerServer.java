package io.quorate.node.signer;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.api.text.PrintableText;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeCertificate;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.p2p.identity.Tls;
import io.quorate.network.transport.Clocks;
import io.quorate.network.transport.Transport;
import io.quorate.node.config.Ports;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.node.metrics.MetricsServer;
import io.quorate.protocol.codec.SignerCodec;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.safety.KeyHistory;
import io.quorate.protocol.safety.SigningService;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The signer daemon. One event loop has the connections; one worker owns the {@link SigningService}, and waits for disk
 * and token. If either fails, nothing more is signed and {@link #failure} completes.
 */
public final class SignerServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.signer");

    /** A node pings each second. After this silence, a spare can take over. */
    private static final int IDLE_SECONDS = 5;

    /** A call that blocks for this long ends the signer, so that its supervisor can start it again. */
    private static final int CALL_TIMEOUT_SECONDS = 30;

    /** Maximum number of connections that are not served. See {@link #evict}. */
    private static final int MAX_WAITING = 16;

    /** Enough for the first call, to which an unknown node gets its refusal. */
    private static final int MAX_UNKNOWN_CALL_BYTES = 128;

    /** For all calls whose replies have not left. A connection whose call does not fit is closed. */
    private static final int MAX_QUEUED_BYTES = 32 << 20;

    /** A short call counts as this long, so that at most 1,024 wait. */
    private static final int MIN_CALL_BYTES = 32 << 10;

    private final Set<PeerId> nodes;
    private final SigningService service;
    private final List<SignerJournal> journals;
    private final SignerMonitor monitor = new SignerMonitor();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final EventLoopGroup loop = Transport.BEST.eventLoops(1, "signer-io");
    private final ExecutorService worker = Executors.newSingleThreadExecutor(new DefaultThreadFactory("signer", true));
    private Optional<MetricsServer> metrics = Optional.empty();
    private Optional<Channel> listener = Optional.empty();
    private int port;

    // Owned by the event loop.
    private final Deque<NodeConnection> waiting = new ArrayDeque<>();
    private Optional<NodeConnection> served = Optional.empty();
    private long connections;
    private int queuedBytes;

    private SignerServer(Set<PeerId> nodes, SigningService service, List<SignerJournal> journals) {
        this.nodes = Collections.unmodifiableSet(new HashSet<>(nodes));
        this.service = service;
        this.journals = List.copyOf(journals);
    }

    /**
     * Opens all keys and journals, and listens.
     *
     * @param nodes the nodes that may be served
     * @param http where {@code /metrics} and {@code /health} are served
     * @throws OperatorException with all reasons why the signer cannot start
     */
    public static SignerServer start(
            SignerHome home, ChainId chain, Set<PeerId> nodes, InetSocketAddress listen, InetSocketAddress http) {
        Problems problems = new Problems();
        List<SignerJournal> journals = new ArrayList<>();
        NodeKey identity;
        SignerServer server;
        try {
            Optional<NodeKey> own = problems.attempt(home::identity);
            List<SigningService.GuardedKey> keys = openKeys(home, chain, own.isPresent(), journals, problems);
            checkPorts(listen, http, problems);
            problems.requireNone();
            identity = own.orElseThrow();
            server = new SignerServer(
                    nodes,
                    OperatorException.check("move a key's directory away: ", () -> new SigningService(chain, keys)),
                    journals);
        } catch (RuntimeException e) {
            journals.forEach(SignerJournal::close);
            throw e;
        }
        try {
            server.serveHttp(http);
            server.listen(identity, listen);
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /** Adds the problems with the two addresses of a signer. */
    public static void checkPorts(InetSocketAddress listen, InetSocketAddress http, Problems problems) {
        problems.check(() -> Ports.check(listen, "port", "--port"));
        problems.check(() -> Ports.checkHttp(http, "metrics port", "--prometheus-port"));
        Ports.checkDistinct(
                List.of(Map.entry("--port", listen.getPort()), Map.entry("--prometheus-port", http.getPort())),
                problems);
    }

    /**
     * Opens the keys that can be opened, and adds the problems of the others.
     *
     * @param unlocked whether the passphrase has opened the signer's own key. If not, it is not tried on every other
     *     key
     * @param journals gets each journal that was opened
     */
    private static List<SigningService.GuardedKey> openKeys(
            SignerHome home, ChainId chain, boolean unlocked, List<SignerJournal> journals, Problems problems) {
        List<String> names = home.names();
        if (names.isEmpty()) {
            problems.add(home.empty());
        }
        List<SigningService.GuardedKey> keys = new ArrayList<>();
        for (String name : names) {
            Optional<SignerJournal> journal = problems.attempt(() -> home.journal(name, chain));
            journal.ifPresent(journals::add);
            problems.check(() -> {
                if (unlocked || home.tokenKey(name).isPresent()) {
                    Signer signer = home.signer(name);
                    journal.ifPresent(opened -> keys.add(guard(name, signer, opened.history())));
                }
            });
        }
        return keys;
    }

    private static SigningService.GuardedKey guard(String name, Signer signer, KeyHistory history) {
        LOG.info(
                "key {} is {}: floor {}, {} stored votes",
                name,
                signer.publicKey().brief(),
                history.floor(),
                history.votes().size());
        return new SigningService.GuardedKey(signer, history);
    }

    private void serveHttp(InetSocketAddress address) {
        try {
            metrics = Optional.of(MetricsServer.start(
                    address,
                    monitor::scrape,
                    Optional.of(monitor::health),
                    new LimitTree(Clocks.system(), MemoryBudget.MINIMUM.nodeSize(OptionalInt.empty()))));
        } catch (IOException e) {
            throw OperatorException.failure(
                    "cannot serve metrics (" + e.getMessage() + "): choose another --prometheus-port", e);
        }
    }

    private void listen(NodeKey identity, InetSocketAddress address) {
        Tls tls = Tls.of(NodeCertificate.of(identity));
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(Transport.BEST.listening())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        if (waiting.size() == MAX_WAITING) {
                            evict();
                        }
                        NodeConnection connection = new NodeConnection(channel);
                        waiting.addLast(connection);
                        Tls.addTo(channel.pipeline(), tls.server(), connection::isPinned);
                        channel.pipeline().addLast(new ReadTimeoutHandler(IDLE_SECONDS), connection);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw OperatorException.failure("cannot listen on port " + address.getPort() + " ("
                    + Transport.reason(bound.cause()) + "): choose another --port or --listen-addr");
        }
        listener = Optional.of(bound.channel());
        port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
        LOG.info(
                "listening on {}; /metrics and /health on port {}",
                Multiaddr.of(address.getAddress(), port).withPeer(identity.peerId()),
                httpPort());
    }

    /** Closes the oldest waiting connection of the host that has the most; that of a pinned node only if all are. */
    private void evict() {
        List<InetAddress> hosts =
                waiting.stream().map(connection -> connection.host).toList();
        NodeConnection evicted = Collections.min(
                waiting,
                Comparator.comparing(NodeConnection::isPinned)
                        .thenComparingInt(connection -> -Collections.frequency(hosts, connection.host)));
        waiting.remove(evicted);
        evicted.close();
    }

    int port() {
        return port;
    }

    int httpPort() {
        return metrics.orElseThrow().address().getPort();
    }

    /** Completes with the reason if a journal or a token fails. */
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    @Override
    public void close() {
        metrics.ifPresent(MetricsServer::close);
        // Netty logs a stack trace if it accepts a connection while its loop stops.
        listener.ifPresent(channel -> channel.close().awaitUninterruptibly(1, TimeUnit.SECONDS));
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        // Not shutdownNow: an interrupt during a write would close the journal's file.
        worker.shutdown();
        try {
            if (worker.awaitTermination(IDLE_SECONDS, TimeUnit.SECONDS)) {
                journals.forEach(SignerJournal::close);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class NodeConnection extends SignerChannel {
        private final InetAddress host;
        private Optional<SigningService.Client> client = Optional.empty();
        private boolean hasCalled;
        private boolean reachedService;

        NodeConnection(SocketChannel channel) {
            super(channel);
            this.host = channel.remoteAddress().getAddress();
        }

        private boolean isServed() {
            return served.equals(Optional.of(this));
        }

        boolean isPinned() {
            return client.filter(caller -> nodes.contains(caller.node())).isPresent();
        }

        @Override
        int authenticated(PeerId peer) {
            client = Optional.of(new SigningService.Client(peer, connections++));
            return nodes.contains(peer) ? SignerCodec.MAX_CALL_BYTES : MAX_UNKNOWN_CALL_BYTES;
        }

        @Override
        void received(byte[] message) {
            SigningService.Client caller = client.orElseThrow();
            int bytes = Math.max(MIN_CALL_BYTES, message.length);
            if ((hasCalled && !isServed()) || queuedBytes + bytes > MAX_QUEUED_BYTES) {
                close();
                return;
            }
            hasCalled = true;
            queuedBytes += bytes;
            if (isPinned()) {
                reachedService = true;
                worker.execute(() -> work(caller, message, bytes));
            } else {
                reply(
                        new SignerReply.NotSigned(
                                SignerReply.Cause.UNKNOWN_NODE,
                                "to serve this node, start the signer with --node " + caller.node()),
                        bytes);
            }
        }

        /** Runs on the worker. */
        private void work(SigningService.Client caller, byte[] message, int bytes) {
            try {
                if (!failure.isDone()) {
                    var timeout = loop.schedule(
                            () -> failure.complete(
                                    OperatorException.failure("the token or the disk has not answered for "
                                            + CALL_TIMEOUT_SECONDS + " s: check both, and restart the signer")),
                            CALL_TIMEOUT_SECONDS,
                            TimeUnit.SECONDS);
                    SignerReply reply = decide(caller, message);
                    timeout.cancel(false);
                    loop.execute(() -> reply(reply, bytes));
                }
            } catch (RuntimeException | Error e) {
                failure.complete(e);
            }
        }

        private SignerReply decide(SigningService.Client caller, byte[] message) {
            SignerCall call;
            try {
                call = SignerCodec.decodeCall(message);
            } catch (IllegalArgumentException e) {
                return new SignerReply.NotSigned(
                        SignerReply.Cause.INVALID_REQUEST, PrintableText.ascii(String.valueOf(e.getMessage()), 200));
            }
            long start = System.nanoTime();
            SignerReply reply = service.reply(caller, call);
            monitor.replied(call, reply, System.nanoTime() - start);
            return reply;
        }

        private void reply(SignerReply reply, int bytes) {
            PeerId node = client.orElseThrow().node();
            if (reply instanceof SignerReply.NotSigned refused) {
                monitor.refused(node, refused);
            } else if (reply instanceof SignerReply.Opened && waiting.remove(this)) {
                Optional<NodeConnection> replaced = served;
                served = Optional.of(this);
                replaced.ifPresent(previous -> {
                    monitor.replaced(previous.client.orElseThrow().node(), node);
                    previous.close();
                });
                monitor.opened(node);
            }
            send(SignerCodec.encode(reply), () -> {
                queuedBytes -= bytes;
                if (!isServed()) {
                    close();
                }
            });
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            waiting.remove(this);
            if (reachedService) {
                SigningService.Client caller = client.orElseThrow();
                // The disconnection is queued behind this node's calls, so that the next node receives every vote that
                // this one has asked for.
                worker.execute(() -> service.disconnected(caller));
                if (isServed()) {
                    served = Optional.empty();
                    monitor.closed(caller.node());
                }
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("closing the connection from {}: {}", channel.remoteAddress(), Transport.reason(cause));
            close();
        }
    }
}
