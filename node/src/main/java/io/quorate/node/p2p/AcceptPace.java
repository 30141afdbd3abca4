package io.quorate.node.p2p;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Closes most new connections of untrusted peers while the node sheds load. To set up TLS takes time of the threads
 * that read votes, even if the untrusted peer sends nothing. For the accepting thread only.
 */
@ChannelHandler.Sharable
final class AcceptPace extends ChannelInboundHandlerAdapter {
    /** Times the factor of the shedding, this is the pause between two connections of untrusted peers. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final IntSupplier shedding;
    private final Predicate<Channel> isKnown;
    private final LongSupplier nanos;
    private long acceptedAt;

    AcceptPace(IntSupplier shedding, Predicate<Channel> isKnown, LongSupplier nanos) {
        this.shedding = shedding;
        this.isKnown = isKnown;
        this.nanos = nanos;
        this.acceptedAt = nanos.getAsLong();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel child = (Channel) accepted;
        int factor = shedding.getAsInt();
        if (factor > 1 && !isKnown.test(child)) {
            long now = nanos.getAsLong();
            if (now - acceptedAt < factor * PAUSE_NANOS) {
                child.unsafe().closeForcibly(); // it has no thread yet
                return;
            }
            acceptedAt = now;
        }
        context.fireChannelRead(child);
    }
}
