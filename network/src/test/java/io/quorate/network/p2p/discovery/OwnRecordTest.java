package io.quorate.network.p2p.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.identity.Multiaddr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node that listens on all addresses tells others of its own. */
class OwnRecordTest {
    private final OwnRecord own = record(List.of());

    private static OwnRecord record(List<Multiaddr> announced) {
        return new OwnRecord(TestPeer.identity(1), new InetSocketAddress(30_333), announced, false);
    }

    private void used(String address) throws UnknownHostException {
        own.used(InetAddress.getByName(address));
    }

    @Test
    void aLocalConnectionDoesNotHideTheNodeFromOtherMachines() throws UnknownHostException {
        used("127.0.0.1");
        used("::1");
        assertThat(own.current().addresses()).hasSize(2);

        used("192.0.2.7");
        used("127.0.0.1");
        used("198.51.100.7");
        assertThat(own.current().addresses())
                .extracting(address -> address.ipAddress().orElseThrow().getHostAddress())
                .containsExactly("192.0.2.7", "198.51.100.7");
    }

    @Test
    void addressesThatTheOperatorChoseAreTheOnlyOnes() throws UnknownHostException {
        List<Multiaddr> announced = List.of(Multiaddr.parse("/dns4/node.example.org/tcp/31000"));
        OwnRecord behindPortMapping = record(announced);
        behindPortMapping.used(InetAddress.getByName("10.0.0.7"));
        assertThat(behindPortMapping.current().addresses())
                .extracting(Multiaddr::site)
                .isEqualTo(announced);
    }
}
