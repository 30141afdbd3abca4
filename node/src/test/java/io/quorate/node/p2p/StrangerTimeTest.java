package io.quorate.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.AttributeKey;
import io.quorate.node.transport.Transport;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StrangerTimeTest {
    private static final AttributeKey<Boolean> VALIDATOR = AttributeKey.valueOf("validator");

    private final AtomicLong now = new AtomicLong();

    private final List<Integer> read = new ArrayList<>();

    /** Handles a message of so many milliseconds. */
    private final class Busy extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object millis) {
            read.add((int) millis);
            now.addAndGet(TimeUnit.MILLISECONDS.toNanos((int) millis));
        }
    }

    private int shedding = 1;
    private final StrangerTime time = new StrangerTime(now::get, () -> shedding, context -> "the only event loop");

    private EmbeddedChannel channel() {
        EmbeddedChannel channel =
                new EmbeddedChannel(time.new Brake(context -> !context.channel().hasAttr(VALIDATOR)), new Busy());
        channel.freezeTime();
        return channel;
    }

    private void passTime(long millis, EmbeddedChannel... channels) {
        now.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
        for (EmbeddedChannel channel : channels) {
            channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
            channel.runScheduledPendingTasks();
        }
    }

    @Test
    void whatAnUntrustedPeerSendsBeyondItsShareWaitsForTheNextPeriod() {
        EmbeddedChannel untrusted = channel();
        untrusted.writeInbound(15);
        untrusted.writeInbound(16);
        untrusted.writeInbound(17);
        assertThat(read).containsExactly(15, 16);
        assertThat(untrusted.config().isAutoRead()).isFalse();

        passTime(68, untrusted);
        assertThat(read).containsExactly(15, 16);
        passTime(1, untrusted);
        assertThat(read).containsExactly(15, 16, 17);
        assertThat(untrusted.config().isAutoRead()).isTrue();
    }

    @Test
    void whileTheNodeShedsLoadUntrustedPeersKeepAQuarterOfTheirTime() {
        shedding = 32;
        channel().writeInbound(4, 1, 2);

        assertThat(read).containsExactly(4, 1);
    }

    @Test
    void untrustedPeersShareTheirTimeAndValidatorsNeverWait() {
        EmbeddedChannel validator = channel();
        validator.attr(VALIDATOR).set(true);
        EmbeddedChannel first = channel();
        EmbeddedChannel second = channel();

        validator.writeInbound(30);
        first.writeInbound(20);
        second.writeInbound(2);
        validator.writeInbound(31);
        assertThat(read).containsExactly(30, 20, 31);

        passTime(50, first, second);
        assertThat(read).containsExactly(30, 20, 31, 2);
    }

    @Test
    void aReadThatTakesAWholePeriodIsPaidForByTheNextOnes() {
        EmbeddedChannel untrusted = channel();
        untrusted.writeInbound(100);
        untrusted.writeInbound(1);
        for (int period = 1; period < 4; period++) {
            passTime(100, untrusted);
        }
        assertThat(read).containsExactly(100);

        passTime(100, untrusted);
        assertThat(read).containsExactly(100, 1);
    }

    @Test
    void whatWaitsIsReleasedWhenTheConnectionEnds() {
        EmbeddedChannel untrusted = channel();
        ByteBuf waiting = Unpooled.buffer(10);
        untrusted.writeInbound(20);
        untrusted.writeInbound(waiting);
        var unused = untrusted.close();
        assertThat(waiting.refCnt()).isZero();
    }

    /** When a connection ends, epoll reads all that the kernel holds of it: megabytes, whatever auto-read says. */
    @Test
    void aConnectionThatIsReadOnWhileItWaitsIsClosed() {
        EmbeddedChannel untrusted = channel();
        untrusted.writeInbound(20);
        List<ByteBuf> reads =
                Stream.generate(() -> Unpooled.buffer(10)).limit(100).toList();

        reads.forEach(untrusted.pipeline()::fireChannelRead);

        assertThat(reads).filteredOn(bytes -> bytes.refCnt() > 0).hasSizeLessThanOrEqualTo(StrangerTime.MAX_HELD_READS);
        untrusted.runPendingTasks();
        assertThat(untrusted.isOpen()).isFalse();
    }

    /** Behind a gap in the stream an untrusted peer can fill that buffer, and the node never gets to read it. */
    @Test
    void theReceiveBufferOfAnUntrustedPeerStaysSmallThoughItNeverHasToWait() throws Exception {
        EventLoopGroup group = Transport.BEST.eventLoops(1, "test");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel = new Bootstrap()
                    .group(group)
                    .channel(Transport.BEST.connecting())
                    .handler(new StrangerTime(() -> 0, () -> 1, context -> "one").new Brake(context -> true))
                    .connect(server.getLocalSocketAddress())
                    .sync()
                    .channel();
            try (Socket untrusted = server.accept()) {
                byte[] megabyte = new byte[1 << 20];
                for (int i = 0; i < 500; i++) {
                    untrusted.getOutputStream().write(megabyte);
                }

                assertThat(channel.config().getOption(ChannelOption.SO_RCVBUF))
                        .isLessThanOrEqualTo(StrangerTime.MAX_RECEIVE_BUFFER_BYTES);
            }
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }
}
