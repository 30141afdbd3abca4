package io.quorate.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import org.junit.jupiter.api.Test;

class ShrinkingFrameDecoderTest {
    @Test
    void anUnfinishedFrameHoldsNoDirectMemory() {
        UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
        EmbeddedChannel channel = new EmbeddedChannel(new ShrinkingFrameDecoder(WebSocketDecoderConfig.newBuilder()
                .maxFramePayloadLength(1 << 20)
                .build()));
        channel.config().setAllocator(allocator);

        // The header of a masked text frame of 1 MiB.
        channel.writeInbound(
                allocator.directBuffer().writeShort(0x81ff).writeLong(1 << 20).writeInt(0));
        for (int read = 0; read < 257; read++) {
            channel.writeInbound(allocator.directBuffer().writeZero(ShortReads.BYTES));
        }

        assertThat(allocator.metric().usedDirectMemory()).isZero();
        channel.finishAndReleaseAll();
        assertThat(allocator.metric().usedHeapMemory()).isZero();
    }
}
