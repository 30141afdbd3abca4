package io.quorate.network.p2p.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.MessageKind;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** network.md, Transport. */
class FrameTest {
    @Test
    void reassemblyRestoresChunkedMessages() {
        long seed = 7;
        Random random = new Random(seed);
        PartialMessages partial = new PartialMessages(new Capacity(Resource.PARTIAL_MESSAGES.limit()), () -> 0);
        Reassembly reassembly = new Reassembly(
                MessageCodec.within(Limits.WIDEST),
                Priority.BULK,
                partial,
                () -> ResourceScope.validatorOf("bob"),
                task -> {});
        for (int round = 0; round < 200; round++) {
            byte[] message = new byte[1 + random.nextInt(150_000)];
            random.nextBytes(message);
            message[0] = (byte) MessageKind.BLOCK_RESPONSE.firstByte();
            Optional<byte[]> whole = Optional.empty();
            for (int offset = 0; offset < message.length; offset += Frame.CHUNK_BYTES) {
                int length = Math.min(Frame.CHUNK_BYTES, message.length - offset);
                ByteBuf frame = Frame.of(UnpooledByteBufAllocator.DEFAULT, Priority.BULK, message, offset, length);
                int announced = frame.readInt();
                assertThat(frame.readableBytes()).isEqualTo(announced);
                FrameKind kind = FrameKind.ofCode(frame.readByte());
                assertThat((int) frame.readByte()).isEqualTo(Priority.BULK.code());
                whole = kind == FrameKind.BEGIN ? reassembly.begin(frame) : reassembly.more(frame);
                frame.release();
            }
            assertThat(whole.orElseThrow()).as("seed %d round %d", seed, round).isEqualTo(message);
        }
        assertThat(partial.bytes()).isZero();
    }
}
