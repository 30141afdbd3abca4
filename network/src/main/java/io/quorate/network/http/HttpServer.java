package io.quorate.network.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.network.limits.AcceptLimit;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.network.transport.Origin;
import io.quorate.network.transport.Transport;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.ResourceScope.Level;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** An HTTP/1.1 server: accepts connections up to a limit and serves each by an {@link HttpConnection}. Thread-safe. */
public final class HttpServer implements AutoCloseable {
    /** Maximum number of sockets that wait for a slot, or are being closed. */
    private static final int MAX_PENDING_SOCKETS = 128;

    /** Not epoll: it closes the channel when a client half-closes after its request, before the response is sent. */
    private static final Transport TRANSPORT = Transport.NIO;

    private static final int MAX_HEADER_BYTES = 16_384;
    private static final int CHUNK_BYTES = 16_384;

    /** Time for a caller on another machine to read its last response after the connection has ended. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    /** Without a limit the kernel holds megabytes for each connection, in each direction. Linux doubles this number. */
    private static final int SOCKET_BUFFER_BYTES = 128 << 10;

    private final EventLoopGroup loops;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Capacity slots;
    private final WebSocketConnection.Shared sockets;
    private final Capacity buffers;
    private final HttpLimits limits;
    private final HttpService service;
    private final Rate time;
    private volatile boolean isDraining;

    /** The servers of a node. Each has its own sockets and memory, and they share the time. */
    public enum Port {
        RPC(Resource.RPC_SOCKETS, Resource.RPC_CONNECTIONS, Resource.RPC_BUFFERS),
        METRICS(Resource.METRICS_SOCKETS, Resource.METRICS_CONNECTIONS, Resource.METRICS_BUFFERS);

        private final Resource sockets;
        private final Resource connections;
        private final Resource buffers;

        Port(Resource sockets, Resource connections, Resource buffers) {
            this.sockets = sockets;
            this.connections = connections;
            this.buffers = buffers;
        }
    }

    private HttpServer(String name, int threads, HttpLimits limits, Port port, LimitTree tree, HttpService service) {
        this.loops = TRANSPORT.eventLoops(threads, name);
        this.limits = limits;
        this.slots = tree.capacity(port.connections, Limit.ofCallers(limits.connections()));
        this.sockets = new WebSocketConnection.Shared(tree);
        // Buffers cannot be taken back from a connection, so one network may hold at most half of them and leaves the
        // rest to other callers.
        long bytes = limits.totalBufferedBytes();
        this.buffers = tree.capacity(port.buffers, Limit.ofCallers(bytes).and(Level.NETWORK, bytes - bytes / 2));
        this.service = service;
        this.time = tree.rate(Resource.HTTP_TIME);
    }

    /** A running server and the address it listens on. */
    public record Listening(HttpServer server, ChannelGroup listeners, InetSocketAddress address)
            implements AutoCloseable {
        /** From now on the server closes each connection after its next response, so that clients connect elsewhere. */
        public void drain() {
            server.isDraining = true;
        }

        /** Accepts no more connections. Returns within 1 s. */
        public void refuseConnections() {
            listeners.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
        }

        @Override
        public void close() {
            server.close();
        }
    }

    /**
     * Starts a server.
     *
     * @param name prefix of its thread names
     * @param threads number of I/O threads
     * @param bind port 0 picks any free port
     * @throws PortInUseException if the port is in use
     * @throws IOException if it cannot listen there for another reason; the message is for the operator
     */
    public static Listening start(
            String name,
            int threads,
            InetSocketAddress bind,
            HttpLimits limits,
            Port port,
            LimitTree tree,
            HttpService service)
            throws IOException {
        HttpServer server = new HttpServer(name, threads, limits, port, tree, service);
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(server.loops)
                .channel(TRANSPORT.listening())
                .handler(new AcceptLimit(
                        tree.rate(Resource.CONNECTS),
                        tree.capacity(port.sockets, Limit.ofCallers(limits.connections() + MAX_PENDING_SOCKETS)),
                        child -> Origin.of(child.remoteAddress()).callerScope()))
                .option(ChannelOption.SO_BACKLOG, 512)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES) // connections inherit it before their first byte
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(ShortReads.BYTES))
                // No pool: see DirectWrites.
                .childOption(ChannelOption.ALLOCATOR, UnpooledByteBufAllocator.DEFAULT)
                .childHandler(server.initializer());
        ChannelFuture bound = bootstrap.bind(bind).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            server.close();
            Throwable cause = bound.cause();
            String reason = Transport.reason(cause);
            String message =
                    "cannot listen on " + bind.getHostString() + " port " + bind.getPort() + " (" + reason + ")";
            boolean taken = Transport.isPortInUse(cause);
            throw taken ? new PortInUseException(message, cause) : new IOException(message, cause);
        }
        InetSocketAddress address = (InetSocketAddress) bound.channel().localAddress();
        ChannelGroup listeners = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
        listeners.add(bound.channel());
        Optional<InetSocketAddress> also = secondAddress(address);
        if (also.isPresent()) {
            ChannelFuture second = bootstrap.bind(also.get()).awaitUninterruptibly();
            if (second.isSuccess()) {
                listeners.add(second.channel());
            } else if (bind.getPort() != 0 && Transport.isPortInUse(second.cause())) {
                server.close(); // or the other program would get calls and tokens that are meant for this one
                throw new PortInUseException("port " + bind.getPort() + " of ::1 is in use", second.cause());
            }
        }
        server.connections.addAll(listeners);
        return new Listening(server, listeners, address);
    }

    /** Where a server also listens, if the machine has that address: for many clients localhost is ::1. */
    public static Optional<InetSocketAddress> secondAddress(InetSocketAddress first) {
        return NetUtil.LOCALHOST4.equals(first.getAddress())
                ? Optional.of(new InetSocketAddress(NetUtil.LOCALHOST6, first.getPort()))
                : Optional.empty();
    }

    private ChannelInitializer<SocketChannel> initializer() {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                Origin from = Origin.of(channel.remoteAddress());
                ResourceScope scope = from.callerScope();
                Optional<ConnectionSlot> slot = ConnectionSlot.reserve(slots, channel, scope);
                if (slot.isEmpty()) {
                    var _ = channel.close();
                    return;
                }
                connections.add(channel);
                HttpDecoderConfig decoding = new HttpDecoderConfig()
                        .setMaxInitialLineLength(service.lineBytes())
                        .setMaxHeaderSize(MAX_HEADER_BYTES)
                        .setHeadersFactory(new BoundedHeadersFactory())
                        .setTrailersFactory(new BoundedHeadersFactory())
                        .setMaxChunkSize(CHUNK_BYTES);
                if (!from.equals(Origin.LOOPBACK)) {
                    channel.pipeline()
                            .addLast(new ReadThrottle(time, scope))
                            .addLast(new LingeringClose(LINGER, () -> slot.get().mark(Lease.State.ENDED)));
                }
                boolean loopback = from.equals(Origin.LOOPBACK);
                service.tls()
                        .ifPresent(tls -> ShortReads.addTo(channel.pipeline().addLast(new TlsDetector(tls, loopback))));
                HttpConnection connection =
                        new HttpConnection(limits, buffers, sockets, service, from, slot.get(), () -> isDraining);
                if (service.lineBytes() > HttpService.LINE_BYTES) {
                    channel.pipeline().addLast(connection.new HeadMeter());
                }
                channel.pipeline()
                        .addLast(new DirectWrites())
                        .addLast(new HttpServerCodec(decoding))
                        .addLast(new FlowControlHandler())
                        .addLast(connection);
            }
        };
    }

    /** Closes every connection and stops the threads. Returns within 2 s. */
    @Override
    public void close() {
        ChannelGroupFuture closed = connections.newCloseFuture();
        connections.stream().filter(Channel::isOpen).forEach(LingeringClose::closeGracefully);
        closed.awaitUninterruptibly(1, TimeUnit.SECONDS);
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
