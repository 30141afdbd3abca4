package io.quorate.network.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.quorate.network.limits.ReadThrottle;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits how long the kernel keeps the unsent responses of a closed connection. After a plain close it keeps them for
 * minutes if the caller does not read, and no limit on connections counts that socket any more.
 *
 * <p>So a connection is closed in two steps. First its output ends, and the later handlers see it as inactive. It keeps
 * its slot while the caller reads. Then it is reset, which drops the rest.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the connection is closed in any case
final class LingeringClose extends ChannelDuplexHandler {
    private final Duration linger;
    private final Runnable onEnded;
    private boolean lingering;

    /**
     * Creates the handler, which must precede all decoders in the pipeline.
     *
     * @param linger time for the caller to read the rest
     * @param onEnded called when that time begins
     */
    LingeringClose(Duration linger, Runnable onEnded) {
        this.linger = linger;
        this.onEnded = onEnded;
    }

    /** Closes a channel without lingering. Any thread. */
    static void closeNow(Channel channel) {
        ChannelHandlerContext context = channel.pipeline().context(LingeringClose.class);
        (context == null ? channel : context).close();
    }

    /** Closes a channel at once, and lets the kernel send the rest. For a server that stops. Any thread. */
    static void closeGracefully(Channel channel) {
        channel.eventLoop().execute(() -> {
            if (channel.isActive()) {
                channel.config().setOption(ChannelOption.SO_LINGER, -1);
            }
            closeNow(channel);
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.channel().config().setOption(ChannelOption.SO_LINGER, 0);
        // Without this option, Netty would reset the connection of a caller that has only shut down its output and
        // still reads.
        context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (lingering) {
            ReferenceCountUtil.release(message);
            ReadThrottle.want(context.channel(), false);
        } else {
            context.fireChannelRead(message);
        }
    }

    /** The TLS handler would answer each read that gave it nothing with another, so that reading would never stop. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (!lingering) {
            context.fireChannelReadComplete();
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
    public void channelInactive(ChannelHandlerContext context) {
        if (!lingering) {
            context.fireChannelInactive();
        }
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        SocketChannel channel = (SocketChannel) context.channel();
        if (!channel.isActive()) {
            context.close(promise);
            return;
        }
        channel.closeFuture().addListener(closed -> promise.trySuccess());
        if (!lingering) {
            lingering = true;
            onEnded.run();
            channel.shutdownOutput();
            // The event is fired in a later task, as after a plain close, because a handler may be in the middle of a
            // read.
            context.executor().execute(context::fireChannelInactive);
            Future<?> reset =
                    context.executor().schedule(() -> context.close(), linger.toMillis(), TimeUnit.MILLISECONDS);
            channel.closeFuture().addListener(closed -> reset.cancel(false));
        }
    }
}
