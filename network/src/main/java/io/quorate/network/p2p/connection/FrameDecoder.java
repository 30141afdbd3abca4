package io.quorate.network.p2p.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.network.p2p.discovery.PeersMessage;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.protocol.types.MessageKind;
import java.util.List;

/**
 * Splits the byte stream into frames. Rejects a frame that is over the limit of its kind as soon as its header arrives
 * (network.md, Defence), and allocates memory only for received bytes. Until {@link #open()} it accepts only the small
 * frames of the handshake.
 *
 * <p>A message frame may hold a certificate of megabytes. The decoder passes it on in chunks while it arrives, so that
 * it counts as one of the {@link PartialMessages}, and no connection holds more than a chunk and one read outside the
 * heap.
 *
 * <p>One read can hold thousands of short frames. The decoder passes them on in turns, between which the event loop
 * reads its other connections (network.md, Scheduling).
 */
public final class FrameDecoder extends ByteToMessageDecoder {
    /** Handling this many short messages takes about a millisecond. */
    static final int FRAMES_PER_TURN = 64;

    /**
     * A connection that has ended gets no further turn. Frames beyond these are lost, like those that it never
     * delivered.
     */
    static final int FRAMES_IN_LAST_TURN = 16 * FRAMES_PER_TURN;

    private final MessageCodec codec;
    private boolean open;
    private boolean failed;
    private int framesLeft = FRAMES_PER_TURN;
    /** Bytes of a long message frame that are not passed on yet. */
    private int remaining;

    public FrameDecoder(MessageCodec codec) {
        this.codec = codec;
    }

    /** Accepts all kinds of frames from now on, because the handshake is complete. */
    public void open() {
        open = true;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
        if (event == ReadThrottle.Event.NEXT_TURN) {
            framesLeft = FRAMES_PER_TURN;
            channelRead(ctx, Unpooled.EMPTY_BUFFER);
        } else {
            super.userEventTriggered(ctx, event);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        if (!ReadThrottle.isPaused(ctx.channel())) {
            framesLeft = FRAMES_PER_TURN;
        }
        super.channelReadComplete(ctx);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        framesLeft = FRAMES_IN_LAST_TURN;
        super.channelInactive(ctx);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (ReadThrottle.isSuspended(ctx.channel())) {
            return;
        }
        if (framesLeft > 0 || !ReadThrottle.endTurn(ctx.channel())) {
            decodeFrame(in, out);
            framesLeft -= out.size();
        }
    }

    private void decodeFrame(ByteBuf in, List<Object> out) {
        if (failed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (remaining > 0) {
            if (in.readableBytes() >= Math.min(remaining, Frame.CHUNK_BYTES)) {
                out.add(chunk(FrameKind.MORE, in));
            }
            return;
        }
        try {
            if (in.readableBytes() < Frame.HEADER_BYTES) {
                return;
            }
            int start = in.readerIndex();
            long length = in.getUnsignedInt(start);
            FrameKind kind = FrameKind.ofCode(in.getUnsignedByte(start + Integer.BYTES));
            if (!open && !kind.isHandshake()) {
                throw new IllegalArgumentException("a " + kind + " frame before the handshake was complete");
            }
            if (length < 1) {
                throw new IllegalArgumentException("an empty frame");
            }
            long content = length - 1;
            if (content == 0 && kind == FrameKind.MESSAGE) {
                throw new IllegalArgumentException("a message without content");
            }
            if (content > 0 && in.readableBytes() == Frame.HEADER_BYTES) {
                return; // the limit may depend on the first byte of content
            }
            long limit = limit(kind, in, start + Frame.HEADER_BYTES);
            if (content > limit) {
                throw new IllegalArgumentException(
                        "a " + kind + " frame of " + content + " bytes; at most " + limit + " may be sent");
            }
            boolean inChunks = kind == FrameKind.MESSAGE && content > Frame.CHUNK_BYTES;
            if (in.readableBytes() < Frame.HEADER_BYTES + (inChunks ? Frame.CHUNK_BYTES : content)) {
                return;
            }
            in.skipBytes(Frame.HEADER_BYTES);
            if (inChunks) {
                remaining = Math.toIntExact(content);
                out.add(chunk(FrameKind.BEGIN, in));
            } else {
                out.add(new Frame(kind, in.readRetainedSlice(Math.toIntExact(content))));
            }
        } catch (IllegalArgumentException e) {
            failed = true;
            in.skipBytes(in.readableBytes());
            throw new PeerFaultException(String.valueOf(e.getMessage()));
        }
    }

    /** The next part of a long message frame, as the chunk that a peer would send in the lane of votes. */
    private Frame chunk(FrameKind kind, ByteBuf in) {
        int size = Math.min(remaining, Frame.CHUNK_BYTES);
        ByteBuf content = Unpooled.buffer(1 + Integer.BYTES + size).writeByte(Priority.VOTES.code());
        if (kind == FrameKind.BEGIN) {
            content.writeInt(remaining);
        }
        remaining -= size;
        return new Frame(kind, content.writeBytes(in, size));
    }

    private long limit(FrameKind kind, ByteBuf in, int contentIndex) {
        return switch (kind) {
            case HELLO -> Hello.MAX_BYTES;
            case ACCEPT, PING, CLONE -> 0;
            case REFUSE -> ConnectionRefusal.MAX_BYTES;
            case PEERS -> PeersMessage.MAX_BYTES;
            case BEGIN -> 1 + Integer.BYTES + Frame.CHUNK_BYTES;
            case MORE -> 1 + Frame.CHUNK_BYTES;
            case MESSAGE -> {
                MessageKind message = MessageKind.ofFirstByte(in.getUnsignedByte(contentIndex));
                if (Priority.of(message) != Priority.VOTES) {
                    throw new IllegalArgumentException("a " + message.label() + " that was not sent in chunks");
                }
                yield codec.maxBytes(message);
            }
        };
    }
}
