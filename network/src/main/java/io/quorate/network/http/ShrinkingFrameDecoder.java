package io.quorate.network.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;

/**
 * A WebSocket decoder that gives back the buffer of a long frame. Netty keeps that buffer as long as it holds one byte
 * of the next frame, while the budget counts only that byte. The buffer is on the heap, because it takes up to twice what the budget
 * counts, for which direct memory has no room.
 */
final class ShrinkingFrameDecoder extends WebSocket13FrameDecoder {
    private static final int SPARE_BYTES = 8_192;

    ShrinkingFrameDecoder(WebSocketDecoderConfig config) {
        super(config);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        super.channelRead(context, message instanceof ByteBuf bytes ? moveToHeap(context, bytes) : message);
        ByteBuf rest = internalBuffer();
        // A buffer grows by doubling. Decoded frames are copies, so nothing else refers to it.
        if (rest.capacity() > 2 * rest.readableBytes() + SPARE_BYTES) {
            rest.discardReadBytes().capacity(rest.readableBytes());
        }
    }

    private static ByteBuf moveToHeap(ChannelHandlerContext context, ByteBuf bytes) {
        try {
            return context.alloc().heapBuffer(bytes.readableBytes()).writeBytes(bytes);
        } finally {
            bytes.release();
        }
    }
}
