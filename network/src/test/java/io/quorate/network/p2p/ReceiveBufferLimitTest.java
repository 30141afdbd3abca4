package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.quorate.network.transport.Transport;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReceiveBufferLimitTest {
    /** Behind a gap in the stream a peer can fill that buffer, and the node never gets to read it. */
    @Test
    void theReceiveBufferOfAPublicPeerStaysSmallThoughItNeverHasToWait() throws Exception {
        EventLoopGroup group = Transport.BEST.eventLoops(1, "test");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel = new Bootstrap()
                    .group(group)
                    .channel(Transport.BEST.connecting())
                    .handler(new ReceiveBufferLimit())
                    .connect(server.getLocalSocketAddress())
                    .sync()
                    .channel();
            try (Socket peer = server.accept()) {
                byte[] megabyte = new byte[1 << 20];
                for (int i = 0; i < 500; i++) {
                    peer.getOutputStream().write(megabyte);
                }

                assertThat(channel.config().getOption(ChannelOption.SO_RCVBUF))
                        .isLessThanOrEqualTo(ReceiveBufferLimit.MAX_BYTES);
            }
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }
}
