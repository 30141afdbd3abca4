package io.quorate.cli.hostile;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.transport.Transport;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.MessageKind;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The attacker's connection to a node: TLS, and then any bytes. It reads all that the node sends. Thread-safe. */
final class Link implements AutoCloseable {
    /** A small buffer makes the attacker notice soon that the node reads slowly. */
    private static final int SEND_BUFFER_BYTES = 64 * 1024;

    private static final Set<ConnectionRefusal.Cause> NO_SLOT = Set.of(
            ConnectionRefusal.Cause.DUPLICATE,
            ConnectionRefusal.Cause.NODE_KEY_IN_USE,
            ConnectionRefusal.Cause.CONSENSUS_KEY_IN_USE);

    private final Channel channel;
    private final CompletableFuture<Boolean> verdict = new CompletableFuture<>();
    private final Overheard overheard;
    private volatile Optional<ConnectionRefusal> refusal = Optional.empty();

    /** Begins to connect. Bytes may be sent at once. */
    Link(EventLoopGroup loops, SslContext tls, InetSocketAddress node, Overheard overheard)
            throws InterruptedException {
        this.overheard = overheard;
        this.channel = new Bootstrap()
                .group(loops)
                .channel(Transport.BEST.connecting())
                .option(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES)
                // A reset discards what the node has not read, so that one attack does not delay the next.
                .option(ChannelOption.SO_LINGER, 0)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel created) {
                        SslHandler ssl = tls.newHandler(created.alloc());
                        ssl.setCloseNotifyFlushTimeoutMillis(1);
                        created.pipeline()
                                .addLast(ssl)
                                .addLast(new LengthFieldBasedFrameDecoder(
                                        Integer.MAX_VALUE, 0, Integer.BYTES, 0, Integer.BYTES))
                                .addLast(new Reader());
                    }
                })
                .connect(node)
                .await()
                .channel();
        channel.closeFuture().addListener(closed -> verdict.complete(false));
    }

    /** Sends bytes. The future completes when the socket has taken them, or the connection has ended. */
    ChannelFuture send(byte[] frames) {
        return channel.writeAndFlush(Unpooled.wrappedBuffer(frames));
    }

    /** Completes with true when the node accepts the hello, and with false if the connection ends before. */
    CompletableFuture<Boolean> verdict() {
        return verdict;
    }

    boolean isOpen() {
        return channel.isActive();
    }

    /** The reason with which the node has refused or closed the connection; empty if it gave none. */
    String refusal() {
        return refusal.map(ConnectionRefusal::reason).orElse("");
    }

    /** Whether the node had no slot for the connection, and so ignored all that followed the handshake. */
    boolean wasRefusedUnread() {
        return refusal.filter(given -> NO_SLOT.contains(given.cause())).isPresent();
    }

    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
    }

    private final class Reader extends SimpleChannelInboundHandler<ByteBuf> {
        /** The incomplete message of each lane, if it is of a kind that the attacker wants. */
        private final Map<Integer, ByteBuffer> partial = new HashMap<>();

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            switch (FrameKind.ofCode(frame.readUnsignedByte())) {
                case ACCEPT -> verdict.complete(true);
                case REFUSE -> {
                    refusal = Optional.of(ConnectionRefusal.decode(ByteBufUtil.getBytes(frame)));
                    context.close();
                }
                case MESSAGE -> overheard.add(WireCodec.decode(ByteBufUtil.getBytes(frame)));
                case BEGIN -> {
                    int lane = frame.readUnsignedByte();
                    int total = frame.readInt();
                    partial.remove(lane);
                    if (overheard.wants(MessageKind.ofFirstByte(frame.getUnsignedByte(frame.readerIndex())))) {
                        partial.put(lane, ByteBuffer.allocate(total));
                        append(lane, frame);
                    }
                }
                case MORE -> append(frame.readUnsignedByte(), frame);
                case HELLO, PING, PEERS -> {}
            }
        }

        private void append(int lane, ByteBuf chunk) {
            ByteBuffer message = partial.get(lane);
            if (message != null && !message.put(chunk.nioBuffer()).hasRemaining()) {
                overheard.add(WireCodec.decode(partial.remove(lane).array()));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
