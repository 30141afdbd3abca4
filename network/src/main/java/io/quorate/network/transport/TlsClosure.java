package io.quorate.network.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;

/**
 * Ends a connection together with its TLS session (network.md, Transport). Once the other end has ended TLS, Netty
 * keeps whatever else that end sends, without any limit, and the later handlers see none of it.
 */
public final class TlsClosure {
    private TlsClosure() {}

    /** Closes the connection as soon as the session ends. The handler may be added to the pipeline later. */
    public static void closeWith(SslHandler tls, ChannelPipeline pipeline) {
        var _ = tls.sslCloseFuture().addListener(ended -> {
            ChannelHandlerContext context = pipeline.context(tls);
            if (context != null) {
                // This skips the handler itself, which would wait until the other end has read its last message.
                var _ = context.close();
            }
        });
    }
}
