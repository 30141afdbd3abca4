package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.network.limits.TestClocks;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameDecoder;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.ResourceScope.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that closed connections leave no timers behind, which would keep them in memory. */
class ClosedConnectionTest {
    private static final long NO_TIMER = -1;

    private final NetworkConfig config = TestPeer.config(1);
    private final Environment environment = TestEnvironment.of(
            config, new PeerTable(TestPeer.key(1).peerId(), config, TestEnvironment.reputation(config)));

    @Test
    void theHandshakeTimerEndsWithTheConnection() {
        FrameDecoder decoder = new FrameDecoder(MessageCodec.within(Limits.WIDEST));
        EmbeddedChannel channel =
                new EmbeddedChannel(Handshake.incoming(environment, decoder, "somewhere", outcome -> {}));
        assertThat(channel.runScheduledPendingTasks()).isNotEqualTo(NO_TIMER);

        close(channel);

        assertThat(channel.runScheduledPendingTasks()).isEqualTo(NO_TIMER);
    }

    @Test
    void theCloseTimerEndsWithTheConnection() {
        EmbeddedChannel channel = new EmbeddedChannel();
        PeerConnection connection = connection(channel);
        channel.pipeline().addLast(connection);
        connection.replaceBy(connection(new EmbeddedChannel()));
        channel.runPendingTasks();
        assertThat(channel.runScheduledPendingTasks()).isNotEqualTo(NO_TIMER);

        close(channel);

        assertThat(channel.runScheduledPendingTasks()).isEqualTo(NO_TIMER);
    }

    /** A replaced connection may outlive its successor. Nobody would release what its messages take. */
    @Test
    void nothingIsReadFromAPeerThatCountsAsDisconnected() {
        EmbeddedChannel channel = new EmbeddedChannel();
        PeerConnection connection = connection(channel);
        FrameDecoder decoder = new FrameDecoder(MessageCodec.within(Limits.WIDEST));
        decoder.open();
        channel.pipeline().addLast(decoder, connection);

        channel.writeInbound(Frame.encode(channel.alloc(), FrameKind.PING, new byte[0]));

        assertThat(connection.info().bytesIn()).isZero();
    }

    /**
     * What the peer sent before it chose the other connection may wait in the kernel for as long as reading is paused.
     */
    @Test
    void aReplacedConnectionStaysOpenUntilItsPausedReadingHasCaughtUp() {
        TestClocks time = new TestClocks();
        Duration pause = Duration.ofMinutes(5);
        Rate rate = new Rate(Limit.of(Level.PUBLIC, 1).perSecond(Duration.ZERO, pause), time.clocks());
        ResourceScope indebted = Origin.UNKNOWN.publicScope();
        rate.charge(indebted, pause.toSeconds());
        EmbeddedChannel channel = new EmbeddedChannel(new ReadThrottle(rate, indebted));
        channel.freezeTime();
        PeerConnection connection = connection(channel);
        FrameDecoder decoder = new FrameDecoder(MessageCodec.within(Limits.WIDEST));
        decoder.open();
        channel.pipeline().addLast(decoder, connection);
        PeerConnection successor = connection(new EmbeddedChannel());
        assertThat(environment.peerTable().register(successor, old -> {})).isEmpty();

        connection.replaceBy(successor);
        pass(channel, time, pause.minusSeconds(1));
        assertThat(channel.config().isAutoRead()).isFalse();
        pass(channel, time, Duration.ofSeconds(2));

        assertThat(channel.config().isAutoRead()).isTrue();
        channel.writeInbound(Frame.encode(channel.alloc(), FrameKind.PING, new byte[0]));
        assertThat(connection.info().bytesIn()).isPositive();

        pass(channel, time, config.times().handshake().multipliedBy(2));
        assertThat(channel.isOpen()).as("the peer never closes it").isFalse();
    }

    private static void pass(EmbeddedChannel channel, TestClocks time, Duration duration) {
        for (long second = 0; second < duration.toSeconds(); second++) {
            channel.runPendingTasks();
            time.pass(Duration.ofSeconds(1));
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
        }
        channel.runPendingTasks();
    }

    @Test
    void fewConnectionsOfUntrustedPeersWaitToBeClosed() {
        for (int round = 0; round < 2; round++) {
            List<EmbeddedChannel> channels =
                    Stream.generate(EmbeddedChannel::new).limit(100).toList();
            for (EmbeddedChannel channel : channels) {
                connection(channel).replaceBy(connection(new EmbeddedChannel()));
                channel.runPendingTasks();
            }

            assertThat(channels).filteredOn(EmbeddedChannel::isOpen).hasSize(32);
            channels.forEach(ClosedConnectionTest::close);
        }
    }

    private PeerConnection connection(EmbeddedChannel channel) {
        Hello hello = Hello.of(TestPeer.identity(2), 1, 1, "test", "test");
        return new PeerConnection(
                environment, TestPeer.key(2).peerId(), channel, "somewhere", true, hello, Optional.empty());
    }

    /** Closes the channel as a socket does; {@link EmbeddedChannel#close()} would cancel all timers itself. */
    private static void close(EmbeddedChannel channel) {
        channel.unsafe().close(channel.newPromise());
        channel.runPendingTasks();
    }
}
