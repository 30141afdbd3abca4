package io.quorate.cli.hostile;

import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.Priority;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Encodes frames as they are sent inside TLS (network.md, Transport). */
final class Frames {
    /** No frame at all. */
    static final byte[] NONE = new byte[0];

    private Frames() {}

    static byte[] of(FrameKind kind, byte[] content) {
        return ByteBuffer.allocate(Frame.HEADER_BYTES + content.length)
                .putInt(1 + content.length)
                .put((byte) kind.code())
                .put(content)
                .array();
    }

    /** The frames of a message, as an honest node would send it. */
    static byte[] of(Message message) {
        return ofEnvelope(WireCodec.encode(message));
    }

    /** The frames of an encoded message, of which only the first byte must be valid. */
    static byte[] ofEnvelope(byte[] envelope) {
        Priority lane = Priority.of(MessageKind.ofFirstByte(Byte.toUnsignedInt(envelope[0])));
        if (lane == Priority.VOTES) {
            return of(FrameKind.MESSAGE, envelope);
        }
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int from = 0; from < envelope.length; from += Frame.CHUNK_BYTES) {
            byte[] chunk = Arrays.copyOfRange(envelope, from, Math.min(envelope.length, from + Frame.CHUNK_BYTES));
            frames.writeBytes(from == 0 ? begin(lane, envelope.length, chunk) : more(lane, chunk));
        }
        return frames.toByteArray();
    }

    /** The first chunk of a message that has {@code total} bytes. */
    static byte[] begin(Priority lane, int total, byte[] chunk) {
        byte[] prefix = ByteBuffer.allocate(1 + Integer.BYTES)
                .put((byte) lane.code())
                .putInt(total)
                .array();
        return of(FrameKind.BEGIN, concat(prefix, chunk));
    }

    static byte[] more(Priority lane, byte[] chunk) {
        return of(FrameKind.MORE, concat(new byte[] {(byte) lane.code()}, chunk));
    }

    static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
