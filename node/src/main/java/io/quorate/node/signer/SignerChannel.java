package io.quorate.node.signer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.quorate.network.p2p.identity.Tls;
import io.quorate.protocol.types.PeerId;
import java.security.cert.CertificateException;

/**
 * One end of a connection between node and signer: messages with a length, over TLS with node keys. Runs on its event
 * loop.
 */
abstract class SignerChannel extends SimpleChannelInboundHandler<ByteBuf> {
    final Channel channel;

    SignerChannel(Channel channel) {
        this.channel = channel;
    }

    /**
     * Called before any message, with the peer id that TLS has proven. Returns the maximum length of that peer's
     * messages.
     */
    abstract int authenticated(PeerId peer);

    abstract void received(byte[] message);

    @Override
    public final void userEventTriggered(ChannelHandlerContext context, Object event) throws CertificateException {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            int maxBytes = authenticated(
                    Tls.remote(context.pipeline().get(SslHandler.class).engine().getSession()));
            context.pipeline()
                    .addBefore(
                            context.name(),
                            "frames",
                            new LengthFieldBasedFrameDecoder(
                                    Integer.BYTES + maxBytes, 0, Integer.BYTES, 0, Integer.BYTES));
        }
    }

    @Override
    protected final void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
        if (channel.isActive()) {
            received(ByteBufUtil.getBytes(frame));
        }
    }

    /** Sends a message, and runs {@code done} when it has left or failed. */
    final void send(byte[] message, Runnable done) {
        var _ = channel.writeAndFlush(channel.alloc()
                        .buffer(Integer.BYTES + message.length)
                        .writeInt(message.length)
                        .writeBytes(message))
                .addListener(future -> done.run());
    }

    final void close() {
        var _ = channel.close();
    }
}
