package io.quorate.cli.devnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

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
    void aPortThatTheSystemChoseAdmitsANodeButNoOutgoingConnection() throws IOException {
        try (FreePorts ports = new FreePorts();
                FreePorts other = new FreePorts();
                Socket outgoing = new Socket()) {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.any());

            assertThat(other.reserve(address.getPort())).isFalse();
            assertThatThrownBy(() -> outgoing.bind(address)).isInstanceOf(BindException.class);
            try (ServerSocket node = new ServerSocket(address.getPort(), 1, address.getAddress())) {
                assertThat(node.isBound()).isTrue();
            }
        }
    }

    @Test
    void aDevnetTakesExactlyThePortsOfItsOptionOrNamesTheWaysOut() {
        try (FreePorts one = new FreePorts();
                FreePorts other = new FreePorts()) {
            int port = one.from(FIRST);
            DevnetPorts choice = CommandLine.populateCommand(new DevnetPorts(), "--rpc-port=" + port);

            assertThat(choice.reserve(7, other))
                    .isEqualTo(new DevnetPorts.OfValidator(port + 7, port + 107, OptionalInt.of(port + 207)));
            assertThatThrownBy(() -> choice.reserve(0, other))
                    .hasMessageContainingAll("port " + port + " is in use", "--rpc-port", "--free-ports");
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
