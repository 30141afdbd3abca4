package io.quorate.cli.bench;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.client.Authorities;
import io.quorate.network.transport.Transport;
import io.quorate.node.config.OperatorException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/** Persistent HTTP/1.1 connections on one Netty event loop. Each connection carries one request at a time. */
final class NettyHttpPool implements HttpPool {
    private static final int MAX_RESPONSE_BYTES = 32 << 20;
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private final NodeAddress node;
    private final EventLoop loop;
    private final int maxConnections;
    private final Bootstrap bootstrap;
    private final Optional<SslContext> tls;
    private final Deque<Connection> idle = new ArrayDeque<>();
    private int busy;

    NettyHttpPool(NodeAddress node, InetSocketAddress address, EventLoop loop, int maxConnections) {
        this.node = node;
        this.loop = loop;
        this.tls = node.usesTls() ? Optional.of(tlsContext(node)) : Optional.empty();
        this.maxConnections = maxConnections;
        this.bootstrap = new Bootstrap()
                .group(loop)
                .channel(Transport.BEST.connecting())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .remoteAddress(address);
    }

    private static SslContext tlsContext(NodeAddress node) {
        SslContextBuilder builder = SslContextBuilder.forClient().endpointIdentificationAlgorithm("HTTPS");
        node.node().authorities().map(Authorities::trustManagers).ifPresent(builder::trustManager);
        try {
            return builder.build();
        } catch (SSLException e) {
            throw OperatorException.failure("cannot use TLS: " + e.getMessage(), e);
        }
    }

    @Override
    public boolean free() {
        return busy < maxConnections;
    }

    @Override
    public void post(byte[] body, long timeoutNanos, Consumer<Reply> callback) {
        if (!free()) {
            throw new IllegalStateException("all " + maxConnections + " connections to " + node + " are busy");
        }
        busy++;
        Exchange exchange = new Exchange(callback);
        exchange.timer = Optional.of(loop.schedule(
                () -> exchange.end(new Reply.Lost(FailureKinds.NO_ANSWER)), timeoutNanos, TimeUnit.NANOSECONDS));
        Optional<Connection> idleConnection = Optional.ofNullable(idle.pollFirst());
        idleConnection.ifPresentOrElse(connection -> connection.write(exchange, body), () -> connect(exchange, body));
    }

    private void connect(Exchange exchange, byte[] body) {
        Connection connection = new Connection();
        var unused = bootstrap
                .clone()
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        tls.ifPresent(context -> channel.pipeline()
                                .addLast(context.newHandler(channel.alloc(), node.host(), node.port())));
                        channel.pipeline()
                                .addLast(new HttpClientCodec())
                                .addLast(new HttpObjectAggregator(MAX_RESPONSE_BYTES))
                                .addLast(connection);
                    }
                })
                .connect()
                .addListener(connected -> {
                    if (connected.isSuccess()) {
                        // Read for each connection: a node that restarts replaces the operator's token.
                        connection.token = node.node().token().get();
                        connection.write(exchange, body);
                    } else {
                        boolean refused = connected.cause() instanceof ConnectException;
                        Reply reply = new Reply.Lost(
                                refused ? FailureKinds.CONNECTION_REFUSED : FailureKinds.CONNECTION_LOST);
                        // Deferred, because this may run inside post().
                        loop.execute(() -> exchange.end(reply));
                    }
                });
    }

    /** One request and its response. */
    private final class Exchange {
        private final Consumer<Reply> callback;
        private Optional<ScheduledFuture<?>> timer = Optional.empty();
        private Optional<Connection> connection = Optional.empty();
        private boolean ended;

        Exchange(Consumer<Reply> callback) {
            this.callback = callback;
        }

        /** Releases the connection and passes the reply on. Only the first call has an effect. */
        void end(Reply reply) {
            if (ended) {
                return;
            }
            ended = true;
            busy--;
            timer.ifPresent(running -> running.cancel(false));
            connection.ifPresent(used -> used.release(reply instanceof Reply.Body));
            callback.accept(reply);
        }
    }

    /** A connection with at most one request at a time. */
    private final class Connection extends SimpleChannelInboundHandler<FullHttpResponse> {
        private Optional<Channel> channel = Optional.empty();
        private Optional<Exchange> current = Optional.empty();
        private Optional<String> token = Optional.empty();
        private boolean reusable = true;

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            channel = Optional.of(context.channel());
        }

        void write(Exchange exchange, byte[] body) {
            Channel open = channel.orElseThrow();
            if (exchange.ended) {
                // The request timed out while the connection was being opened.
                idle.push(this);
                return;
            }
            current = Optional.of(exchange);
            exchange.connection = Optional.of(this);
            FullHttpRequest request = new DefaultFullHttpRequest(
                    HttpVersion.HTTP_1_1, HttpMethod.POST, "/", Unpooled.wrappedBuffer(body));
            request.headers()
                    .set(HttpHeaderNames.HOST, node.authority())
                    .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
                    .set(HttpHeaderNames.CONTENT_LENGTH, body.length);
            token.ifPresent(secret -> request.headers().set(HttpHeaderNames.AUTHORIZATION, "Bearer " + secret));
            var unused = open.writeAndFlush(request).addListener(written -> {
                if (!written.isSuccess()) {
                    // Deferred, because this may run inside post().
                    loop.execute(() -> lost(FailureKinds.of(written.cause())));
                }
            });
        }

        void release(boolean good) {
            current = Optional.empty();
            Channel open = channel.orElseThrow();
            if (good && reusable && open.isActive()) {
                idle.push(this);
            } else {
                var unused = open.close();
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            reusable = HttpUtil.isKeepAlive(response);
            HttpResponseStatus status = response.status();
            Reply reply = !response.decoderResult().isSuccess()
                    ? new Reply.Lost(FailureKinds.MALFORMED)
                    : status.equals(HttpResponseStatus.OK)
                            ? new Reply.Body(ByteBufUtil.getBytes(response.content()))
                            : new Reply.Lost(FailureKinds.http(status.code()));
            if (current.isPresent()) {
                current.get().end(reply);
            } else {
                // An unsolicited response.
                var unused = context.close();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            lost(FailureKinds.CONNECTION_LOST);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            lost(FailureKinds.of(cause));
        }

        private void lost(String kind) {
            idle.remove(this);
            Optional<Exchange> exchange = current;
            var unused = channel.orElseThrow().close();
            exchange.ifPresent(each -> each.end(new Reply.Lost(kind)));
        }
    }
}
