package io.quorate.network.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.quorate.network.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kernel must not keep unread answers of connections that no limit counts any more. */
@Timeout(60)
class LingeringCloseTest {
    /** More than the caller's socket takes, and less than the server's. */
    private static final int LONG = 64 << 10;

    private static final Duration FOR_EVER = Duration.ofHours(1);

    private final EventLoopGroup loops = Transport.NIO.eventLoops(1, "test");
    private final Socket caller = new Socket();

    @AfterEach
    void close() throws IOException {
        caller.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** The server's end of a connection, once the kernel has taken an answer. */
    private Channel answered(Duration linger) throws IOException {
        CompletableFuture<Channel> accepted = new CompletableFuture<>();
        Channel server = new ServerBootstrap()
                .group(loops)
                .channel(Transport.NIO.listening())
                .childOption(ChannelOption.SO_SNDBUF, 2 * LONG)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new LingeringClose(linger, () -> {}));
                        accepted.complete(channel);
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
        caller.setReceiveBufferSize(LONG / 8);
        caller.connect(server.localAddress());
        Channel channel = accepted.join();
        channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[LONG])).syncUninterruptibly();
        return channel;
    }

    private static void end(Channel channel) {
        var _ = channel.close();
    }

    private void end(Channel channel, boolean byCaller) throws IOException {
        if (byCaller) {
            caller.shutdownOutput();
        } else {
            end(channel);
        }
    }

    private void assertReset(Channel channel) {
        channel.closeFuture().syncUninterruptibly();
        // Java closes the socket only when the selector next runs, or ends.
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        assertThatThrownBy(() -> caller.getInputStream().readAllBytes()).isInstanceOf(SocketException.class);
    }

    /** The TLS handler asks for another read after each one that gave it nothing, even if reading is switched off. */
    @Test
    void theLaterHandlersCannotKeepAnEndedConnectionReading() throws IOException {
        Channel channel = answered(FOR_EVER);
        AtomicInteger completedReads = new AtomicInteger();
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelReadComplete(ChannelHandlerContext context) {
                completedReads.incrementAndGet();
            }
        });
        Runnable read =
                () -> channel.pipeline().fireChannelRead(Unpooled.buffer()).fireChannelReadComplete();
        channel.eventLoop().submit(read).syncUninterruptibly();
        assertThat(completedReads).hasValue(1);

        end(channel);
        channel.eventLoop().submit(read).syncUninterruptibly();

        assertThat(completedReads).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallerThatReadsGetsTheWholeAnswer(boolean endedByCaller) throws IOException {
        end(answered(FOR_EVER), endedByCaller);

        assertThat(caller.getInputStream().readAllBytes()).hasSize(LONG);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnreadAnswerIsDropped(boolean endedByCaller) throws IOException {
        Channel channel = answered(Duration.ofMillis(1));
        end(channel, endedByCaller);

        assertReset(channel);
    }

    @Test
    void anEvictedConnectionDoesNotLinger() throws IOException {
        Channel channel = answered(FOR_EVER);
        end(channel);
        LingeringClose.closeNow(channel);

        assertReset(channel);
    }

    @Test
    void aServerThatStopsNeitherWaitsNorDropsAnAnswer() throws IOException {
        Channel channel = answered(FOR_EVER);
        LingeringClose.closeGracefully(channel);
        channel.closeFuture().syncUninterruptibly();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();

        assertThat(caller.getInputStream().readAllBytes()).hasSize(LONG);
    }
}
