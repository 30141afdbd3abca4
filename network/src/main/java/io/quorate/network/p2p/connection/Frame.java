package io.quorate.network.p2p.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.DefaultByteBufHolder;

/** A received frame: length 4 (of all that follows) | kind 1 | content. The receiver releases it. */
public final class Frame extends DefaultByteBufHolder {
    public static final int HEADER_BYTES = Integer.BYTES + 1;
    /** Maximum content of a chunk. A vote waits for at most one or two chunks. */
    public static final int CHUNK_BYTES = 32 * 1024;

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

    /** Encodes a frame's header; the caller appends {@code bytes} bytes of content. */
    public static ByteBuf header(ByteBufAllocator allocator, FrameKind kind, int bytes) {
        return allocator.buffer(HEADER_BYTES + bytes).writeInt(1 + bytes).writeByte(kind.code());
    }
}
