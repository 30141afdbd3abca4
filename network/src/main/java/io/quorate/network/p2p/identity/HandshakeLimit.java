package io.quorate.network.p2p.identity;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLHandshakeException;

/**
 * Limits the bytes that the TLS handler behind it gets until its handshake is complete (network.md, Transport).
 *
 * <p>Java's TLS parses the certificates and names that a stranger sends before any trust manager can refuse them, and
 * needs time and memory that grow with the square of their length. Its own limit, {@code
 * jdk.tls.maxHandshakeMessageSize}, applies to the whole process, and RPC connections need longer messages.
 *
 * <p>The limit remains after the handshake if the other end is not trusted. Records that carry no data, such as key
 * updates, take time too, and no later handler sees them.
 */
final class HandshakeLimit extends ChannelInboundHandlerAdapter {
    static final int MAX_BYTES = 4_096;

    private final SslHandler tls;
    private final BooleanSupplier trusted;
    private int remaining = MAX_BYTES;

    HandshakeLimit(SslHandler tls, BooleanSupplier trusted) {
        this.tls = tls;
        this.trusted = trusted;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        // One read can hold both the end of the handshake and the first frames, which do not count.
        int allowed = Math.min(remaining, bytes.readableBytes());
        remaining -= allowed;
        if (allowed > 0) {
            context.fireChannelRead(bytes.readRetainedSlice(allowed));
        }
        if (tls.handshakeFuture().isSuccess() && trusted.getAsBoolean()) {
            context.pipeline().remove(this);
            context.fireChannelRead(bytes);
            return;
        }
        boolean exceeded = bytes.isReadable();
        bytes.release();
        if (exceeded && context.channel().isActive()) {
            context.fireExceptionCaught(
                    new SSLHandshakeException("the handshake is longer than " + MAX_BYTES + " bytes"));
            var _ = context.close();
        }
    }
}
