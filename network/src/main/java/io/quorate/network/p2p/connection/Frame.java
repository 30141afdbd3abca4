package io.quorate.network.p2p.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.DefaultByteBufHolder;
import io.quorate.protocol.sending.SendStep;

/** A received frame: length 4 (of all that follows) | kind 1 | content. The receiver releases it. */
public final class Frame extends DefaultByteBufHolder {
    public static final int HEADER_BYTES = Integer.BYTES + 1;
    /** Maximum content of a chunk. A vote waits for at most one or two chunks. */
    public static final int CHUNK_BYTES = SendStep.CHUNK_BYTES;

    private final FrameKind kind;

    Frame(FrameKind kind, ByteBuf content) {
        super(content);
        this.kind = kind;
    }

    public FrameKind kind() {
        return kind;
    }

    public byte[] bytes() {
        byte[] bytes = new byte[content().readableBytes()];
        content().getBytes(content().readerIndex(), bytes);
        return bytes;
    }

    /** Encodes a frame. */
    public static ByteBuf encode(ByteBufAllocator allocator, FrameKind kind, byte[] content) {
        return header(allocator, kind, content.length).writeBytes(content);
    }

    /** Encodes the frame that carries a part of a message, or a whole one in the lane of votes. */
    public static ByteBuf of(ByteBufAllocator allocator, Priority lane, byte[] message, int offset, int length) {
        if (lane == Priority.VOTES) {
            return encode(allocator, FrameKind.MESSAGE, message);
        }
        ByteBuf frame = offset == 0
                ? header(allocator, FrameKind.BEGIN, 1 + Integer.BYTES + length)
                        .writeByte(lane.code())
                        .writeInt(message.length)
                : header(allocator, FrameKind.MORE, 1 + length).writeByte(lane.code());
        return frame.writeBytes(message, offset, length);
    }

    /** Encodes a frame's header; the caller appends {@code bytes} bytes of content. */
    public static ByteBuf header(ByteBufAllocator allocator, FrameKind kind, int bytes) {
        return allocator.buffer(HEADER_BYTES + bytes).writeInt(1 + bytes).writeByte(kind.code());
    }
}
