package io.quorate.apps.abci.runtime;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.quorate.apps.abci.core.AbciConnection;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.network.transport.Transport;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** All connections to the application. Thread-safe. */
final class AbciSockets implements AutoCloseable {
    private static final int CONNECT_MILLIS = 2_000;

    private final EventLoop loop;
    /** Used only on the event loop. */
    private final Map<AbciConnection, AbciChannel> channels = new EnumMap<>(AbciConnection.class);

    /** @param loop of Netty's NIO transport, which has Unix sockets on every system */
    AbciSockets(EventLoop loop) {
        this.loop = loop;
    }

    /**
     * Opens the connections, and blocks meanwhile.
     *
     * @param lost is told why a connection has ended, for each of them
     * @throws ConnectException if nothing listens at the address
     * @throws IOException if connecting fails for another reason
     */
    void open(SocketAddress address, Consumer<String> lost) throws IOException {
        for (AbciConnection connection : AbciConnection.values()) {
            ChannelFuture opened = new Bootstrap()
                    .group(loop)
                    .channel(
                            address instanceof UnixDomainSocketAddress
                                    ? NioDomainSocketChannel.class
                                    : NioSocketChannel.class)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                    .handler(new ChannelInitializer<Channel>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            AbciChannel handler = new AbciChannel(channel, lost);
                            channels.put(connection, handler);
                            channel.pipeline().addLast(handler);
                        }
                    })
                    .connect(address)
                    .awaitUninterruptibly();
            if (!opened.isSuccess()) {
                throw explained(address, opened.cause());
            }
        }
    }

    private static IOException explained(SocketAddress address, Throwable cause) {
        if ((cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException))
                || (address instanceof UnixDomainSocketAddress unix && Files.notExists(unix.getPath()))) {
            return new ConnectException("nothing listens at its address");
        }
        // Netty puts the address after a colon.
        return new IOException(Transport.reason(cause).replaceFirst(":.*", ""), cause);
    }

    /** The callback runs on the event loop, unless the connection ends first. */
    void call(AbciConnection connection, AbciRequest request, Consumer<AbciResponse> then) {
        loop.execute(() -> Objects.requireNonNull(channels.get(connection)).call(request, then));
    }

    @Override
    public void close() {
        loop.execute(() -> channels.values().forEach(channel -> channel.fail("the adapter has closed the connection")));
    }
}
