package io.quorate.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DelayProxyTest {
    @Test
    void forwardsBytesInOrderAndTheEndOfEachDirection() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        byte[] bytes = new byte[200_000];
        new Random(1).nextBytes(bytes);
        try (ServerSocket server = new ServerSocket(0, 1, loopback);
                DelayProxy proxy = new DelayProxy(server.getLocalPort(), Duration.ofMillis(5));
                Socket client = new Socket(loopback, proxy.port());
                Socket accepted = server.accept()) {
            client.getOutputStream().write(bytes);
            client.shutdownOutput();
            accepted.getOutputStream().write(accepted.getInputStream().readAllBytes());
            assertThat(proxy.connections()).isOne();
            accepted.shutdownOutput();

            assertThat(client.getInputStream().readAllBytes()).isEqualTo(bytes);
        }
    }

    @Test
    void aCutLinkRefusesConnectionsAndDeliversItsBytesAfterTheRepair() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = new ServerSocket(0, 1, loopback);
                DelayProxy proxy = new DelayProxy(server.getLocalPort(), Duration.ZERO);
                Socket client = new Socket(loopback, proxy.port());
                Socket accepted = server.accept()) {
            proxy.setCut(true);
            client.getOutputStream().write(7);
            try (Socket refused = new Socket(loopback, proxy.port())) {
                assertThat(refused.getInputStream().read()).isEqualTo(-1);
            }
            assertThat(accepted.getInputStream().available()).isZero();

            proxy.setCut(false);

            assertThat(accepted.getInputStream().read()).isEqualTo(7);
        }
    }
}
