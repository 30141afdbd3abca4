package io.quorate.network.p2p;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannelConfig;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.protocol.limits.ResourceScope;

/**
 * Keeps the kernel's receive buffer small for a connection that is not reserved. Linux lets the buffer of a peer that
 * sends much grow to 32 MB, which no lease counts, and all of which is read at once when the connection ends.
 */
final class ReceiveBufferLimit extends ChannelInboundHandlerAdapter {
    static final int MAX_BYTES = 512 << 10;

    /** A handshake takes fewer reads. A member is not known as one until then, and must keep its buffer. */
    private static final int HANDSHAKE_READS = 16;

    private long reads;

    /** A fixed buffer never grows again. So a node that sends little, and may become a member, keeps its own. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        Channel channel = context.channel();
        if (++reads > HANDSHAKE_READS
                && ReadThrottle.scope(channel).filter(ResourceScope::isReserved).isEmpty()
                && channel.isActive()
                && channel.config() instanceof SocketChannelConfig socket
                && socket.getReceiveBufferSize() > MAX_BYTES) {
            socket.setReceiveBufferSize(MAX_BYTES / 2); // Linux doubles it
        }
        context.fireChannelRead(bytes);
    }
}
