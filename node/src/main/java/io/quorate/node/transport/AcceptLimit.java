package io.quorate.node.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Limits open sockets on the thread that accepts them. A connection gets its slot on another thread. If that one is kept
 * busy, sockets would pile up until the database has no file descriptor left. Thread-safe.
 */
@ChannelHandler.Sharable
public final class AcceptLimit extends ChannelInboundHandlerAdapter {
    private final int limit;
    private final Predicate<Channel> isKnown;
    private final Set<Channel> known = ConcurrentHashMap.newKeySet();
    private final Set<Channel> others = ConcurrentHashMap.newKeySet();

    /** Creates the handler of a listening channel, which closes the sockets that are over the limit. */
    public AcceptLimit(int limit) {
        this(limit, child -> false);
    }

    /** Like {@link #AcceptLimit(int)}, with a second limit of the same size for the sockets that are known. */
    public AcceptLimit(int limit, Predicate<Channel> isKnown) {
        this.limit = limit;
        this.isKnown = isKnown;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel child = (Channel) accepted;
        Set<Channel> open = isKnown.test(child) ? known : others;
        if (open.size() >= limit) {
            child.unsafe().closeForcibly(); // it has no thread yet
            return;
        }
        open.add(child);
        var unused = child.closeFuture().addListener(closed -> release(child));
        context.fireChannelRead(child);
    }

    /** Stops counting a socket, because another limit counts it from now on. */
    public void release(Channel child) {
        known.remove(child);
        others.remove(child);
    }

    /** The handler of listening channels that first asks a sharable gate, and then this limit. */
    public ChannelHandler after(ChannelHandler gate) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel listener) {
                listener.pipeline().addLast(gate, AcceptLimit.this);
            }
        };
    }
}
