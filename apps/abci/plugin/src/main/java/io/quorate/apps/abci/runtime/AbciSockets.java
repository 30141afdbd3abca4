package io.quorate.apps.abci.runtime;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.quorate.api.net.AddressRace;
import io.quorate.api.net.HostResolver;
import io.quorate.apps.abci.core.AbciConnection;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.network.transport.Transport;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** All connections to the application. Thread-safe. */
final class AbciSockets implements AutoCloseable {
    private static final int CONNECT_MILLIS = 2_000;

    private final EventLoop loop;
    private final HostResolver resolver;
    /** Used only on the event loop. */
    private final Map<AbciConnection, AbciChannel> channels = new EnumMap<>(AbciConnection.class);

    /** @param loop of Netty's NIO transport, which has Unix sockets on every system */
    AbciSockets(EventLoop loop, HostResolver resolver) {
        this.resolver = resolver;
        this.loop = loop;
    }

    /**
     * Opens the connections, and blocks meanwhile. All lead to one address, since those of a name may belong to
     * different processes.
     *
     * @param lost is told why a connection has ended, for each of them
     * @throws ConnectException if nothing listens at the address
     * @throws IOException if connecting fails for another reason
     */
    void open(SocketAddress address, Consumer<String> lost) throws IOException {
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channel(
                        address instanceof UnixDomainSocketAddress
                                ? NioDomainSocketChannel.class
                                : NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(Transport.NO_HANDLER);
        try {
            SocketAddress chosen = address;
            for (AbciConnection connection : AbciConnection.values()) {
                Channel channel;
                if (chosen instanceof InetSocketAddress name && name.isUnresolved()) {
                    AddressRace.Winner<Channel> winner = new AddressRace()
                            .connect(
                                    resolver.resolve(name.getHostString(), name.getPort()),
                                    Transport.attempt(bootstrap))
                            .join();
                    chosen = winner.address();
                    channel = winner.connection();
                } else {
                    ChannelFuture opened = bootstrap.connect(chosen).awaitUninterruptibly();
                    if (!opened.isSuccess()) {
                        throw explained(address, opened.cause());
                    }
                    channel = opened.channel();
                }
                if (!CompletableFuture.supplyAsync(() -> use(connection, channel, lost), loop)
                        .join()) {
                    throw new IOException("it has closed the connection");
                }
            }
        } catch (CompletionException e) {
            throw explained(address, Objects.requireNonNull(e.getCause()));
        } catch (UnknownHostException e) {
            throw new IOException("cannot resolve its host name", e);
        }
    }

    /** Returns false if the channel has ended before its handler could notice that. */
    private boolean use(AbciConnection connection, Channel channel, Consumer<String> lost) {
        if (!channel.isActive()) {
            return false;
        }
        AbciChannel handler = new AbciChannel(channel, lost);
        channels.put(connection, handler);
        channel.pipeline().addLast(handler);
        return true;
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
