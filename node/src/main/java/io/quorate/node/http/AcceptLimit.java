package io.quorate.node.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits open sockets on the thread that accepts them. A connection gets its slot on another thread. If that one is kept
 * busy, sockets would pile up until the database has no file descriptor left.
 */
@ChannelHandler.Sharable
final class AcceptLimit extends ChannelInboundHandlerAdapter {
    private final int limit;
    private final AtomicInteger open = new AtomicInteger();

    AcceptLimit(int limit) {
        this.limit = limit;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel child = (Channel) accepted;
        if (open.get() >= limit) {
            child.unsafe().closeForcibly(); // it has no thread yet
            return;
        }
        open.incrementAndGet();
        var unused = child.closeFuture().addListener(closed -> open.decrementAndGet());
        context.fireChannelRead(child);
    }
}
