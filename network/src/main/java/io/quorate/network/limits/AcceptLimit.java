package io.quorate.network.limits;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.ResourceScope;
import java.util.Optional;
import java.util.function.Function;

/**
 * The handler of a listening channel, which closes new sockets that are over their rate or number. A connection gets
 * its slot on another thread. If that one is kept busy, sockets would pile up until the database has no file descriptor
 * left. Thread-safe.
 */
@ChannelHandler.Sharable
public final class AcceptLimit extends ChannelInboundHandlerAdapter {
    private static final AttributeKey<Lease> SOCKET = AttributeKey.valueOf(AcceptLimit.class, "socket");

    private final Rate connects;
    private final Capacity sockets;
    private final Function<Channel, ResourceScope> scopes;

    public AcceptLimit(Rate connects, Capacity sockets, Function<Channel, ResourceScope> scopes) {
        this.connects = connects;
        this.sockets = sockets;
        this.scopes = scopes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel child = (Channel) accepted;
        ResourceScope scope = scopes.apply(child);
        Optional<Lease> socket = connects.tryCharge(scope, 1) ? sockets.reserve(scope, 1) : Optional.empty();
        if (socket.isEmpty()) {
            child.unsafe().closeForcibly(); // it has no thread yet
            return;
        }
        child.attr(SOCKET).set(socket.get());
        var _ = child.closeFuture().addListener(closed -> release(child));
        context.fireChannelRead(child);
    }

    /** Stops counting a socket, because another limit counts it from now on. */
    public static void release(Channel child) {
        Optional.ofNullable(child.attr(SOCKET).get()).ifPresent(Lease::close);
    }
}
