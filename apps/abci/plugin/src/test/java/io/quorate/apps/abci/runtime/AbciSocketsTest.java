package io.quorate.apps.abci.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoopGroup;
import io.quorate.apps.abci.core.AbciConnection;
import io.quorate.network.Loopbacks;
import io.quorate.network.transport.Transport;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AbciSocketsTest {
    private final EventLoopGroup loops = Transport.NIO.eventLoops(1, "abci-test");
    private final ServerSocket application = new ServerSocket(0, 8, Loopbacks.address(1));
    private final InetSocketAddress name =
            InetSocketAddress.createUnresolved("app.example", application.getLocalPort());
    private final BlockingQueue<String> lost = new LinkedBlockingQueue<>();

    AbciSocketsTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        application.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @Test
    void allConnectionsLeadToTheAddressThatAnswers() throws Exception {
        try (Loopbacks loopbacks = new Loopbacks();
                AbciSockets sockets = new AbciSockets(loops.next(), Loopbacks.resolving(2, 3, 1))) {
            loopbacks.dropPackets(2, name.getPort());

            sockets.open(name, lost::add);

            for (AbciConnection connection : AbciConnection.values()) {
                application.accept().close();
                assertThat(lost.take()).as("%s", connection).contains("closed");
            }
        }
    }

    @Test
    void nothingListensIfEveryAddressRefuses() {
        try (AbciSockets sockets = new AbciSockets(loops.next(), Loopbacks.resolving(2, 3))) {
            assertThatThrownBy(() -> sockets.open(name, lost::add))
                    .isInstanceOf(ConnectException.class)
                    .hasMessage("nothing listens at its address");
        }
    }
}
