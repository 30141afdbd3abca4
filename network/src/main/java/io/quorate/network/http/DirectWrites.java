package io.quorate.network.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/**
 * Copies what a connection writes into a direct buffer of its own, which is freed once it is written. So the memory is
 * what the byte budgets count. A pool would keep megabytes for one short response that is never read. And Java would
 * copy a heap buffer itself, into buffers that it keeps for ever.
 */
final class DirectWrites extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        Object direct = message;
        if (message instanceof ByteBuf bytes && !bytes.isDirect() && bytes.isReadable()) {
            try {
                direct = context.alloc().directBuffer(bytes.readableBytes()).writeBytes(bytes);
            } finally {
                bytes.release();
            }
        }
        var _ = context.write(direct, promise);
    }
}
