package io.quorate.node.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.node.transport.Origin;
import io.quorate.node.transport.WorkBudget;
import java.net.InetSocketAddress;

/**
 * Charges for each new connection. While the node sheds load, it closes those of heavy callers before they are set up.
 * To delay them would not help: a caller need not wait for an answer before it connects again.
 */
@ChannelHandler.Sharable
final class AcceptGate extends ChannelInboundHandlerAdapter {
    /** An estimate of the processor time to set up a connection and to close it, which several threads spend. */
    private static final long CONNECTION_NANOS = 100_000;

    private final WorkBudget budget;

    AcceptGate(WorkBudget budget) {
        this.budget = budget;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel child = (Channel) accepted;
        if (child.remoteAddress() instanceof InetSocketAddress remote) {
            Origin from = Origin.of(remote.getAddress());
            if (budget.isShed(from)) {
                child.unsafe().closeForcibly(); // it has no thread yet
                return;
            }
            budget.charge(from, CONNECTION_NANOS);
        }
        context.fireChannelRead(child);
    }
}
