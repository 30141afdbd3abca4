package io.quorate.network.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.quorate.network.transport.TlsClosure;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Starts TLS when a connection's first bytes ask for it. Plain HTTP is served only over the loopback, where no network
 * can read it: so commands and health checks on the node's machine need neither the certificate's name nor its
 * authority.
 */
final class TlsDetector extends OptionalSslHandler {
    private static final String TEXT = "a plain HTTP request was sent to an HTTPS port: use https://\n";
    private static final String REFUSAL =
            "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n" + "Content-Length: "
                    + TEXT.length() + "\r\n\r\n" + TEXT;

    private final boolean loopback;

    TlsDetector(SslContext context, boolean loopback) {
        super(context);
        this.loopback = loopback;
    }

    @Override
    protected SslHandler newSslHandler(ChannelHandlerContext context, SslContext side) {
        SslHandler tls = super.newSslHandler(context, side);
        TlsClosure.closeWith(tls, context.pipeline());
        return tls;
    }

    @Override
    protected @Nullable ChannelHandler newNonSslHandler(ChannelHandlerContext context) {
        return loopback ? null : new PlaintextResponder();
    }

    /** Answers once, and passes nothing on. */
    private static final class PlaintextResponder extends SimpleChannelInboundHandler<ByteBuf> {
        private boolean answered;

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            if (!answered) {
                answered = true;
                var _ = context.writeAndFlush(Unpooled.copiedBuffer(REFUSAL, StandardCharsets.US_ASCII))
                        .addListener(ChannelFutureListener.CLOSE);
            }
        }
    }
}
