package io.quorate.node.http;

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
import io.quorate.node.memory.ByteBudget;
import io.quorate.node.transport.AcceptLimit;
import io.quorate.node.transport.Clocks;
import io.quorate.node.transport.Origin;
import io.quorate.node.transport.Transport;
import io.quorate.node.transport.WorkBudget;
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

    private static final int MAX_LINE_BYTES = 4_096;
    private static final int MAX_HEADER_BYTES = 16_384;
    private static final int CHUNK_BYTES = 16_384;

    /**
     * A connection can pause only between two reads. All requests or messages of one read are decoded, and may then take
     * thirty times their length. So reads are short.
     */
    private static final int READ_BYTES = 2_048;

    /** Time for a caller on another machine to read its last response after the connection has ended. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    /** Without a limit the kernel holds megabytes for each connection, in each direction. Linux doubles this number. */
    private static final int SOCKET_BUFFER_BYTES = 128 << 10;

    private final EventLoopGroup loops;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final SlotPool slots;
    private final SocketConnection.Shared sockets;
    private final ByteBudget budget;
    private final HttpLimits limits;
    private final HttpService service;
    private final WorkBudget reading;
    private final int readPrice;
    private volatile boolean isDraining;

    private HttpServer(String name, int threads, HttpLimits limits, ByteBudget budget, HttpService service) {
        this.loops = TRANSPORT.eventLoops(threads, name);
        this.limits = limits;
        this.slots = new SlotPool(limits.connections(), System::nanoTime);
        this.sockets = new SocketConnection.Shared(limits.sockets());
        this.budget = budget;
        this.service = service;
        this.readPrice = service.readPrice();
        this.reading = new WorkBudget(Clocks.system(), service.shedding());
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
            String name, int threads, InetSocketAddress bind, HttpLimits limits, HttpService service)
            throws IOException {
        return start(name, threads, bind, limits, new ByteBudget(limits.totalBufferedBytes()), service);
    }

    /**
     * Starts a server whose byte budget the service uses too, for its responses.
     *
     * @throws PortInUseException if the port is in use
     * @throws IOException if it cannot listen there for another reason; the message is for the operator
     */
    public static Listening start(
            String name, int threads, InetSocketAddress bind, HttpLimits limits, ByteBudget budget, HttpService service)
            throws IOException {
        HttpServer server = new HttpServer(name, threads, limits, budget, service);
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(server.loops)
                .channel(TRANSPORT.listening())
                .handler(new AcceptLimit(limits.connections() + MAX_PENDING_SOCKETS)
                        .after(new AcceptGate(server.reading)))
                .option(ChannelOption.SO_BACKLOG, 512)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES) // connections inherit it before their first byte
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(READ_BYTES))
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
        if (NetUtil.LOCALHOST4.equals(bind.getAddress())) {
            // For many clients localhost is ::1. Not every machine has this address.
            ChannelFuture second =
                    bootstrap.bind(NetUtil.LOCALHOST6, address.getPort()).awaitUninterruptibly();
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

    private ChannelInitializer<SocketChannel> initializer() {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                // The address is null if the client has disconnected already.
                Optional<SlotPool.Slot> slot = Optional.ofNullable(channel.remoteAddress())
                        .map(address -> Origin.of(address.getAddress()))
                        .flatMap(from -> slots.tryAcquire(from, () -> LingeringClose.closeNow(channel)));
                if (slot.isEmpty()) {
                    var unused = channel.close();
                    return;
                }
                var unused =
                        channel.closeFuture().addListener(closed -> slot.get().release());
                connections.add(channel);
                HttpDecoderConfig decoding = new HttpDecoderConfig()
                        .setMaxInitialLineLength(MAX_LINE_BYTES)
                        .setMaxHeaderSize(MAX_HEADER_BYTES)
                        .setHeadersFactory(new BoundedHeadersFactory())
                        .setTrailersFactory(new BoundedHeadersFactory())
                        .setMaxChunkSize(CHUNK_BYTES);
                if (!slot.get().from().equals(Origin.LOOPBACK)) {
                    channel.pipeline()
                            .addLast(new ReadGate(reading, slot.get().from(), readPrice))
                            .addLast(new LingeringClose(LINGER, slot.get()::end));
                }
                boolean loopback = slot.get().from().equals(Origin.LOOPBACK);
                service.tls().ifPresent(tls -> channel.pipeline().addLast(new TlsDetector(tls, loopback)));
                channel.pipeline()
                        .addLast(new DirectWrites())
                        .addLast(new HttpServerCodec(decoding))
                        .addLast(new FlowControlHandler())
                        .addLast(new HttpConnection(limits, budget, sockets, service, slot.get(), () -> isDraining));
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
