package io.quorate.network.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.RawUnixChannelOption;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.api.net.ConnectAttempt;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A Netty transport: Java NIO or Linux epoll. Epoll needs less processor time per event. It behaves differently in one
 * case: when the other side half-closes the connection, epoll closes the channel even while auto-read is off. An event
 * loop and its channels must use the same transport. Thread-safe.
 *
 * @param events creates the I/O handler of an event loop
 * @param listening class of server channels
 * @param connecting class of client channels
 */
public record Transport(
        Supplier<IoHandlerFactory> events,
        Class<? extends ServerSocketChannel> listening,
        Class<? extends SocketChannel> connecting) {

    private static final Pattern SYSTEM_CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed( with error\\(-?\\d+\\))?: ");

    /** Where Linux's {@code struct tcp_info} has {@code tcpi_min_rtt}, which Netty's own class for it lacks. */
    private static final int MIN_RTT_OFFSET = 148;

    private static final RawUnixChannelOption TCP_INFO = new RawUnixChannelOption(
            "TCP_INFO", /* IPPROTO_TCP */ 6, /* TCP_INFO */ 11, MIN_RTT_OFFSET + Integer.BYTES);

    /** Java NIO, which runs everywhere. */
    public static final Transport NIO =
            new Transport(NioIoHandler::newFactory, NioServerSocketChannel.class, NioSocketChannel.class);

    /** Epoll where Netty's native library loads, else NIO. */
    public static final Transport BEST = Epoll.isAvailable()
            ? new Transport(EpollIoHandler::newFactory, EpollServerSocketChannel.class, EpollSocketChannel.class)
            : NIO;

    /** Netty connects no channel without a handler. This one leaves the pipeline empty. */
    public static final ChannelHandler NO_HANDLER = new ChannelInitializer<>() {
        @Override
        protected void initChannel(Channel channel) {}
    };

    /** Creates event loops on daemon threads with this name prefix. */
    public MultiThreadIoEventLoopGroup eventLoops(int threads, String name) {
        return new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory(name, true), events.get());
    }

    /** Connects channels in a race. Add the handlers of a protocol only to the winner. */
    public static ConnectAttempt<Channel> attempt(Bootstrap bootstrap) {
        return (address, connected) -> {
            ChannelFuture connecting = bootstrap.connect(address).addListener((ChannelFuture done) -> {
                if (done.isSuccess()) {
                    connected.complete(done.channel());
                } else {
                    connected.completeExceptionally(done.cause());
                }
            });
            return () -> {
                // Netty has closed a channel that failed, and one that it could not even create cannot be closed.
                if (connecting.cause() == null) {
                    var _ = connecting.channel().close();
                }
            };
        };
    }

    /**
     * Makes the kernel take no more from a channel while it holds this many bytes that it has not begun to send. Only epoll has
     * this option. With NIO, the kernel fills its whole send buffer.
     */
    public static void limitUnsent(Channel channel, int bytes) {
        if (channel instanceof EpollSocketChannel epoll) {
            epoll.config().setTcpNotSentLowAt(bytes);
        }
    }

    /**
     * The least round-trip time that the kernel has lately measured on an open connection. Its smoothed time would include the
     * delay of acknowledgements, which on an idle connection exceeds many a round trip. Only epoll reports it. Any thread.
     */
    public static Optional<Duration> roundTrip(Channel channel) {
        if (!(channel instanceof EpollSocketChannel) || !channel.isActive()) {
            return Optional.empty();
        }
        try {
            int micros = channel.config()
                    .getOption(TCP_INFO)
                    .order(ByteOrder.nativeOrder())
                    .getInt(MIN_RTT_OFFSET);
            // A kernel without this field leaves it 0, and one without a sample sets all its bits.
            return micros > 0 ? Optional.of(Duration.of(micros, ChronoUnit.MICROS)) : Optional.empty();
        } catch (ChannelException e) {
            return Optional.empty(); // it has just been closed
        }
    }

    /**
     * Why listening or connecting failed, for the operator. Strips the system call and error number that epoll puts
     * first.
     */
    public static String reason(Throwable cause) {
        String message = cause.getMessage();
        // Netty adds the address to the message of a cause, also if that has none.
        if (message == null || message.startsWith("null: ")) {
            if (cause instanceof NoRouteToHostException) {
                return "no route to host";
            }
            return cause instanceof ClosedChannelException
                    ? "the connection was closed"
                    : cause.getClass().getSimpleName();
        }
        return SYSTEM_CALL.matcher(message).replaceFirst("");
    }

    /** Whether listening failed because the port is in use. Each transport throws another exception class for this. */
    public static boolean isPortInUse(Throwable cause) {
        return cause instanceof IOException && reason(cause).contains("in use");
    }
}
