package io.quorate.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.util.ReferenceCountUtil;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.network.transport.Clocks;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.ResourceScope.Level;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests {@link WebSocketConnection} in simulated time: node-limits.md, HTTP. */
class WebSocketConnectionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final SocketLimits LIMITS =
            new SocketLimits(1_000, 4, 100_000, 150_000, 10, Duration.ofSeconds(20), TIMEOUT);

    private final WebSocketConnection.Shared shared = shared();
    private final Capacity budget = new Capacity(Limit.of(Level.NODE, 1_500));

    private static WebSocketConnection.Shared shared() {
        LimitTree tree = new LimitTree(Clocks.system());
        LIMITS.applyTo(tree);
        return new WebSocketConnection.Shared(tree);
    }

    /** A client that can stop reading. */
    private final class Peer extends ChannelOutboundHandlerAdapter {
        private final EmbeddedChannel channel = new EmbeddedChannel();
        private final Queue<ChannelPromise> unwritten = new ArrayDeque<>();
        private final List<Integer> closedWith = new ArrayList<>();
        private final List<String> received = new ArrayList<>();
        private final WebSocketConnection connection;
        private boolean reads;

        Peer(boolean reads) {
            this(reads, true);
        }

        Peer(boolean reads, boolean hasReadHandshake) {
            this.reads = reads;
            channel.freezeTime();
            channel.pipeline().addLast(this);
            connection = Objects.requireNonNull(
                    WebSocketConnection.reserve(channel, LIMITS, shared, budget.open(ResourceScope.LOCAL, 0)));
            connection.join(channel.pipeline());
            if (!hasReadHandshake) {
                return;
            }
            connection.begin(peer -> new SocketService.Listener() {
                @Override
                public void received(byte[] message) {
                    received.add(new String(message, StandardCharsets.UTF_8));
                }

                @Override
                public void drained() {}

                @Override
                public void closed() {}
            });
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof CloseWebSocketFrame close) {
                closedWith.add(close.statusCode());
            }
            ReferenceCountUtil.release(message);
            if (reads) {
                promise.setSuccess();
            } else {
                unwritten.add(promise);
            }
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            if (reads) {
                context.flush();
            }
        }

        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            unwritten.forEach(each -> each.tryFailure(new ClosedChannelException()));
            var _ = context.close(promise);
        }

        void readOne() {
            Optional.ofNullable(unwritten.poll()).orElseThrow().setSuccess();
        }

        boolean send(int bytes) {
            boolean sent = connection.send(new byte[bytes]);
            channel.runPendingTasks();
            return sent;
        }

        void pass(Duration time) {
            for (long second = 0; second < time.toSeconds(); second++) {
                channel.advanceTimeBy(1, TimeUnit.SECONDS);
                channel.runPendingTasks();
            }
        }

        boolean isOpen() {
            channel.runPendingTasks();
            return channel.isOpen();
        }
    }

    @Test
    void theLimitsHoldForClientsThatNeverReadTheHandshake() {
        List<Peer> peers = List.of(new Peer(false, false), new Peer(false, false), new Peer(false, false));
        for (Peer peer : peers.subList(0, 2)) {
            peer.channel.writeInbound(new PingWebSocketFrame());
            peer.connection.send(new byte[95_000]);
        }
        assertThat(peers)
                .as("all queues together are too long")
                .filteredOn(Peer::isOpen)
                .hasSize(2);

        peers.forEach(peer -> peer.pass(Duration.ofMinutes(1)));
        assertThat(peers).noneMatch(Peer::isOpen);
    }

    /** Here each task takes a second. */
    @Test
    void responsesAreChargedToTheClient() {
        AtomicLong cpu = new AtomicLong();
        Rate time = new Rate(
                Resource.HTTP_TIME.limit(),
                new Clocks(InstantSource.system(), () -> 0, () -> cpu.addAndGet(1_000_000_000)));
        Peer peer = new Peer(true);
        peer.channel
                .pipeline()
                .addLast(new ReadThrottle(time, Origin.named("greedy").publicScope()));

        peer.send(10);
        assertThat(peer.channel.config().isAutoRead())
                .as("an event of a subscription")
                .isTrue();

        peer.channel.writeInbound(new TextWebSocketFrame(""));
        peer.send(10);
        assertThat(peer.channel.config().isAutoRead()).isFalse();
    }

    @Test
    void pingsOfAClientAreRateLimited() {
        Peer peer = new Peer(true);
        for (int i = 0; i < 60; i++) {
            peer.channel.writeInbound(new PingWebSocketFrame(), new PingWebSocketFrame());
            peer.pass(Duration.ofSeconds(1));
        }
        assertThat(peer.closedWith).isEmpty();

        for (int i = 0; i < 30 && peer.isOpen(); i++) {
            peer.channel.writeInbound(new PingWebSocketFrame());
        }
        assertThat(peer.closedWith).containsExactly(1008);
    }

    @Test
    void pongsToAClientThatDoesNotReadAreLimited() {
        Peer peer = new Peer(false);
        for (int i = 0; i < 10_000; i++) {
            peer.channel.writeInbound(new PingWebSocketFrame());
        }
        assertThat(peer.unwritten.size()).isLessThanOrEqualTo(100_000 / 512 + 1);
        assertThat(peer.closedWith).containsExactly(1008);
        peer.pass(Duration.ofSeconds(1));
        assertThat(peer.isOpen()).isFalse();
        assertThat(peer.connection.queued()).isZero();
    }

    @Test
    void aClientThatDoesNotReadIsDisconnectedAfterTheTimeout() {
        Peer peer = new Peer(false);
        peer.pass(TIMEOUT.multipliedBy(2).minusSeconds(1));
        assertThat(peer.isOpen()).as("nothing is queued").isTrue();
        assertThat(peer.send(1)).isTrue();
        peer.pass(Duration.ofSeconds(9));
        assertThat(peer.isOpen()).isTrue();
        peer.readOne();
        assertThat(peer.send(1)).isTrue();
        peer.pass(Duration.ofSeconds(9));
        assertThat(peer.isOpen()).as("it has read something").isTrue();
        peer.pass(Duration.ofSeconds(5));
        assertThat(peer.isOpen()).isFalse();
    }

    /** Writing the buffer takes longer than the timeout. */
    @Test
    void aClientThatReadsALongMessageSlowlyStaysConnected() {
        Peer peer = new Peer(false);
        assertThat(peer.send(90_000)).isTrue();
        ChannelOutboundBuffer buffer = peer.channel.unsafe().outboundBuffer();
        buffer.addMessage(Unpooled.wrappedBuffer(new byte[90_000]), 90_000, peer.channel.newPromise());
        buffer.addFlush();

        for (int i = 0; i < 5; i++) {
            buffer.progress(1_000);
            peer.pass(Duration.ofSeconds(9));
            assertThat(peer.isOpen()).isTrue();
        }

        peer.pass(Duration.ofSeconds(12));
        assertThat(peer.isOpen()).isFalse();
    }

    @Test
    void theConnectionWithTheLongestQueueIsClosedWhenAllQueuesAreTooLong() {
        Peer slow = new Peer(false);
        Peer quick = new Peer(false);
        Peer third = new Peer(false);
        assertThat(slow.send(80_000)).isTrue();
        assertThat(third.send(50_000)).isTrue();
        assertThat(quick.send(30_000)).isTrue();
        assertThat(slow.isOpen()).isFalse();
        assertThat(third.isOpen()).isTrue();
        assertThat(quick.isOpen()).isTrue();
        assertThat(third.send(40_000)).isTrue();
        assertThat(quick.send(10_000)).isTrue();
        assertThat(quick.send(40_000)).as("the third queue is the longest now").isTrue();
        assertThat(third.isOpen()).isFalse();
        quick.reads = true;
        assertThat(quick.isOpen()).isTrue();
    }

    @Test
    void fragmentsFormOneMessageEvenWithPingsBetween() {
        Peer peer = new Peer(true);
        peer.channel.writeInbound(new TextWebSocketFrame(false, 0, "a"));
        peer.channel.writeInbound(new PingWebSocketFrame());
        peer.channel.writeInbound(new ContinuationWebSocketFrame(true, 0, "b"));
        assertThat(peer.received).containsExactly("ab");
        assertThat(budget.used()).isEqualTo(2);
        peer.connection.done(2);
        assertThat(budget.used()).isZero();
    }

    /** A connection that lingers is inactive for this handler, and its socket is still open. */
    @Test
    void bytesAfterTheEndAreNotCounted() {
        Peer peer = new Peer(true);
        peer.channel.pipeline().fireChannelInactive();

        peer.channel.writeInbound(Unpooled.wrappedBuffer(new byte[100]));

        assertThat(budget.used()).isZero();
    }

    @Test
    void theMessageLimitAppliesToAllFragmentsTogether() {
        Peer peer = new Peer(true);
        peer.channel.writeInbound(new TextWebSocketFrame(false, 0, "a".repeat(600)));
        peer.channel.writeInbound(new ContinuationWebSocketFrame(false, 0, "a".repeat(600)));
        assertThat(peer.closedWith).containsExactly(1009);
        assertThat(budget.used()).isZero();
    }

    @Test
    void aClientThatNeverCompletesAMessageIsDisconnected() {
        Peer peer = new Peer(true);
        peer.channel.writeInbound(new TextWebSocketFrame(false, 0, "a"));
        for (int second = 0; second < 14 && peer.isOpen(); second++) {
            peer.channel.writeInbound(new PingWebSocketFrame());
            peer.pass(Duration.ofSeconds(1));
        }
        assertThat(peer.closedWith).containsExactly(1008);
        assertThat(peer.isOpen()).isFalse();
        assertThat(budget.used()).isZero();
    }

    @Test
    void aMessageCountsInTheBudgetUntilProcessedEvenAfterADisconnect() {
        Peer first = new Peer(true);
        first.channel.writeInbound(new TextWebSocketFrame("a".repeat(900)));
        var _ = first.channel.close();
        assertThat(first.isOpen()).isFalse();
        assertThat(budget.used()).isEqualTo(900);

        Peer second = new Peer(true);
        second.channel.writeInbound(new TextWebSocketFrame("a".repeat(900)));
        assertThat(second.closedWith).containsExactly(1013);
        first.connection.done(900);
        assertThat(budget.used()).isZero();
    }

    @Test
    void undecodedBytesCountInTheBudget() {
        Peer peer = new Peer(true);
        peer.channel.pipeline().fireChannelRead(Unpooled.wrappedBuffer(new byte[1_000]));
        assertThat(budget.used()).isEqualTo(1_000);
        peer.channel.pipeline().fireChannelRead(Unpooled.wrappedBuffer(new byte[1_000]));
        assertThat(peer.isOpen()).isFalse();
        assertThat(peer.closedWith).containsExactly(1013);
        assertThat(budget.used()).isZero();
    }

    @Test
    void theBeginningOfAFrameDoesNotKeepTheBufferOfTheLongFrameBeforeIt() {
        UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(false);
        EmbeddedChannel channel = new EmbeddedChannel(
                new ShrinkingFrameDecoder(WebSocketDecoderConfig.newBuilder().build()));
        channel.config().setAllocator(memory);

        // Two text frames, of 60,000 and 2 bytes, with a mask of zero.
        channel.writeInbound(
                memory.buffer().writeShort(0x81fe).writeShort(60_000).writeZero(4 + 59_999));
        channel.writeInbound(
                memory.buffer().writeZero(1).writeShort(0x8182).writeZero(4).writeByte('o'));
        assertThat(channel.releaseInbound()).isTrue();

        assertThat(memory.metric().usedHeapMemory()).isLessThan(1_000);
        channel.writeInbound(memory.buffer().writeByte('k'));
        assertThat(channel.<TextWebSocketFrame>readInbound().text()).isEqualTo("ok");
    }

    @Test
    void textThatIsNoUtf8IsAnsweredByOneCloseFrameHoweverOftenItComes() {
        Peer peer = new Peer(false);
        for (int i = 0; i < 10; i++) {
            peer.channel.writeInbound(new TextWebSocketFrame(Unpooled.wrappedBuffer(new byte[] {-1})));
        }
        peer.channel.runPendingTasks();

        assertThat(peer.closedWith).containsExactly(WebSocketCloseStatus.INVALID_PAYLOAD_DATA.code());
    }
}
