package io.quorate.node.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits how long the kernel keeps the answers of a closed connection. After a plain close it keeps them for minutes if the
 * caller does not read, and no limit on connections counts that socket any more.
 *
 * <p>So a connection that has sent much is closed in two steps. First its output ends, and it keeps its slot while the caller
 * reads. Then it is reset, which drops the rest.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the connection is closed in any case
final class LingeringClose extends ChannelDuplexHandler {
    /** A connection that has sent no more than this leaves little in the kernel, and is closed plainly. */
    static final int PLAIN_BYTES = 4_096;

    private final Duration linger;
    private long written;
    private boolean lingering;

    /** @param linger time for the caller to read the rest */
    LingeringClose(Duration linger) {
        this.linger = linger;
    }

    /** Closes a channel without lingering. Any thread. */
    static void closeNow(Channel channel) {
        ChannelHandlerContext context = channel.pipeline().context(LingeringClose.class);
        (context == null ? channel : context).close();
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (written <= PLAIN_BYTES && message instanceof ByteBuf bytes) {
            written += bytes.readableBytes();
            if (written > PLAIN_BYTES && context.channel().isActive()) {
                context.channel().config().setOption(ChannelOption.SO_LINGER, 0);
                // Else Netty would reset the connection of a caller that only ends its output.
                context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            }
        }
        context.write(message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (lingering) {
            ReferenceCountUtil.release(message);
            context.channel().config().setAutoRead(false);
        } else {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            context.channel().close();
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        SocketChannel channel = (SocketChannel) context.channel();
        if (written <= PLAIN_BYTES || !channel.isActive()) {
            context.close(promise);
            return;
        }
        channel.closeFuture().addListener(closed -> promise.trySuccess());
        if (!lingering) {
            lingering = true;
            channel.shutdownOutput();
            Future<?> reset =
                    context.executor().schedule(() -> context.close(), linger.toMillis(), TimeUnit.MILLISECONDS);
            channel.closeFuture().addListener(closed -> reset.cancel(false));
        }
    }
}
