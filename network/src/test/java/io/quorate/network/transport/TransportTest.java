package io.quorate.network.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the same tests on NIO and on this machine's best transport. */
final class TransportTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    static Stream<Transport> transports() {
        return Stream.of(Transport.NIO, Transport.BEST).distinct();
    }

    @ParameterizedTest
    @MethodSource("transports")
    void bytesGoFromOneSocketToAnother(Transport transport) throws Exception {
        EventLoopGroup loops = transport.eventLoops(1, "test");
        try {
            CompletableFuture<String> received = new CompletableFuture<>();
            CompletableFuture<InetAddress> from = new CompletableFuture<>();
            Channel server = listen(transport, loops, ANY_PORT, new ChannelInboundHandlerAdapter() {
                        @Override
                        public void channelRead(ChannelHandlerContext context, Object message) {
                            from.complete(((InetSocketAddress) context.channel().remoteAddress()).getAddress());
                            received.complete(((ByteBuf) message).toString(US_ASCII));
                            ReferenceCountUtil.release(message);
                        }
                    })
                    .sync()
                    .channel();
            Channel client =
                    connect(transport, loops, server.localAddress()).sync().channel();

            client.writeAndFlush(Unpooled.copiedBuffer("vote", US_ASCII)).sync();

            assertThat(received.get(10, TimeUnit.SECONDS)).isEqualTo("vote");
            // Bans are by this address, so both transports must report it in the same form (IPv4, not IPv4-mapped
            // IPv6).
            assertThat(from.get()).isEqualTo(InetAddress.getLoopbackAddress());
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void aTakenPortIsDistinguishedFromOtherErrors(Transport transport) throws Exception {
        EventLoopGroup loops = transport.eventLoops(1, "test");
        try {
            ChannelHandler nothing = new ChannelInboundHandlerAdapter();
            Channel first = listen(transport, loops, ANY_PORT, nothing).sync().channel();
            Throwable taken = listen(transport, loops, (InetSocketAddress) first.localAddress(), nothing)
                    .await()
                    .cause();
            // 192.0.2.0/24 is reserved for documentation (RFC 5737).
            Throwable foreign = listen(transport, loops, new InetSocketAddress("192.0.2.1", 0), nothing)
                    .await()
                    .cause();

            assertThat(Transport.isPortInUse(taken)).isTrue();
            assertThat(Transport.reason(taken)).startsWith("Address already in use");
            assertThat(foreign).isNotNull();
            assertThat(Transport.isPortInUse(foreign)).isFalse();
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void aRefusedConnectionHasTheSameReasonOnEachTransport(Transport transport) throws Exception {
        EventLoopGroup loops = transport.eventLoops(1, "test");
        try {
            // Port 1 is reserved for tcpmux (RFC 1078), which nobody runs.
            Throwable refused = connect(transport, loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))
                    .await()
                    .cause();

            assertThat(Transport.reason(refused)).startsWith("Connection refused");
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    private static ChannelFuture connect(Transport transport, EventLoopGroup loops, SocketAddress address) {
        return new Bootstrap()
                .group(loops)
                .channel(transport.connecting())
                .handler(new ChannelInboundHandlerAdapter())
                .connect(address);
    }

    private static ChannelFuture listen(
            Transport transport, EventLoopGroup loops, InetSocketAddress address, ChannelHandler each) {
        return new ServerBootstrap()
                .group(loops)
                .channel(transport.listening())
                .childHandler(each)
                .bind(address);
    }

    @Test
    void aFailureWithoutAMessageHasAReason() {
        assertThat(Transport.reason(new ClosedChannelException())).isEqualTo("the connection was closed");
        assertThat(Transport.reason(new IllegalStateException())).isEqualTo("IllegalStateException");
        assertThat(Transport.reason(new NoRouteToHostException("null: /192.0.2.1:30333")))
                .isEqualTo("no route to host");
    }
}
