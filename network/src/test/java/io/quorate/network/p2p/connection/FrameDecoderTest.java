package io.quorate.network.p2p.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.network.limits.TestClocks;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.MessageKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** network.md, Defence: a long frame that never ends counts against the limit of incomplete messages. */
class FrameDecoderTest {
    private static final int LONG = 5 * Frame.CHUNK_BYTES + 7;

    private final MessageCodec codec = MessageCodec.within(Limits.WIDEST);
    private final PartialMessages partial =
            new PartialMessages(new Capacity(Resource.PARTIAL_MESSAGES.limit()), () -> 0);
    private final MessageReader reader =
            new MessageReader(codec, new Traffic(), partial, () -> Origin.UNKNOWN.publicScope(), Runnable::run);
    private final FrameDecoder decoder = new FrameDecoder(codec);
    private final EmbeddedChannel channel = new EmbeddedChannel(decoder);

    private List<Frame> frames(ByteBuf bytes) {
        channel.writeInbound(bytes);
        List<Frame> frames = new ArrayList<>();
        for (Frame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
            frames.add(frame);
        }
        return frames;
    }

    @Test
    void aLongCertificateIsPassedOnInChunksWhileItArrives() {
        decoder.open();
        ByteBuf allButOneByte = Frame.header(channel.alloc(), FrameKind.MESSAGE, LONG)
                .writeByte(MessageKind.CERTIFICATE.firstByte())
                .writeZero(LONG - 2);

        for (Frame frame : frames(allButOneByte)) {
            assertThat(reader.read(frame)).isEmpty();
            frame.release();
        }

        assertThat(partial.bytes()).isEqualTo(LONG);
        ByteBuf ping = Frame.encode(channel.alloc(), FrameKind.PING, new byte[0]);
        List<Frame> rest = frames(Unpooled.wrappedBuffer(Unpooled.buffer().writeZero(1), ping));
        assertThat(rest).extracting(Frame::kind).containsExactly(FrameKind.MORE, FrameKind.PING);
        rest.forEach(Frame::release);
        reader.close();
        assertThat(partial.bytes()).isZero();
    }

    @Test
    void manyShortFramesAreReadInTurnsAndNoMoreInputIsReadMeanwhile() {
        receivePingsInOneRead(2 * FrameDecoder.FRAMES_PER_TURN + 1);
        assertThat(channel.inboundMessages()).hasSize(FrameDecoder.FRAMES_PER_TURN);
        assertThat(channel.config().isAutoRead()).isFalse();

        nextTurn();
        assertThat(channel.inboundMessages()).hasSize(2 * FrameDecoder.FRAMES_PER_TURN);
        assertThat(channel.config().isAutoRead()).isFalse();

        nextTurn();
        assertThat(channel.inboundMessages()).hasSize(2 * FrameDecoder.FRAMES_PER_TURN + 1);
        assertThat(channel.config().isAutoRead()).isTrue();
        channel.finishAndReleaseAll();
    }

    @Test
    void aSenderGetsOneBoundedTurnByClosingItsConnection() {
        receivePingsInOneRead(10_000);

        channel.close();

        assertThat(channel.inboundMessages()).hasSize(FrameDecoder.FRAMES_PER_TURN + FrameDecoder.FRAMES_IN_LAST_TURN);
        channel.releaseInbound();
    }

    private void receivePingsInOneRead(int count) {
        Rate time = new Rate(Resource.PEER_READ_TIME.limit(), new TestClocks().clocks());
        channel.pipeline().addFirst(new ReadThrottle(time, ResourceScope.validatorOf("mallory")));
        channel.freezeTime();
        decoder.open();
        ByteBuf pings = Unpooled.buffer();
        for (int i = 0; i < count; i++) {
            ByteBuf ping = Frame.encode(channel.alloc(), FrameKind.PING, new byte[0]);
            pings.writeBytes(ping);
            ping.release();
        }
        channel.writeInbound(pings);
    }

    private void nextTurn() {
        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }
}
