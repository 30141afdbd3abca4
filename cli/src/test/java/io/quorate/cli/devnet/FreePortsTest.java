package io.quorate.cli.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    private static final int FIRST = 11_000;

    @Test
    void twoNetworksThatStartTogetherGetDifferentPorts() {
        try (FreePorts one = new FreePorts();
                FreePorts other = new FreePorts()) {
            int port = one.from(FIRST);

            assertThat(other.from(port)).isGreaterThan(port);
            assertThat(one.from(port)).isGreaterThan(port);
        }
    }

    @Test
    void aNodeCanListenOnAReservedPortAndThePortIsSkippedWhileItDoes() throws IOException {
        FreePorts ports = new FreePorts();
        int port = ports.from(FIRST);
        try (ports;
                ServerSocket node = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            ports.close();

            assertThat(ports.from(port)).isGreaterThan(node.getLocalPort());
        }
    }
}
