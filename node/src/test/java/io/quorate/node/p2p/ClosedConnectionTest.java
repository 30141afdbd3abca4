package io.quorate.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.node.p2p.connection.Frame;
import io.quorate.node.p2p.connection.FrameDecoder;
import io.quorate.node.p2p.connection.FrameKind;
import io.quorate.node.p2p.connection.MessageCodec;
import io.quorate.node.p2p.identity.Hello;
import io.quorate.protocol.codec.Limits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that closed connections leave no timers behind, which would keep them in memory. */
class ClosedConnectionTest {
    private static final long NO_TIMER = -1;

    private final NetworkConfig config = TestPeer.config(1);
    private final Environment environment =
            TestEnvironment.of(config, new PeerTable(TestPeer.key(1).peerId(), config));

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

    /** A replaced connection outlives its successor by a second. Nobody would release what its messages take. */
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

    @Test
    void fewConnectionsOfUntrustedPeersWaitToBeClosed() {
        for (int round = 0; round < 2; round++) {
            List<EmbeddedChannel> channels =
                    Stream.generate(EmbeddedChannel::new).limit(100).toList();
            for (EmbeddedChannel channel : channels) {
                connection(channel).replaceBy(connection(new EmbeddedChannel()));
                channel.runPendingTasks();
            }

            assertThat(channels).filteredOn(EmbeddedChannel::isOpen).hasSize(PeerTable.MAX_CLOSING);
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
