package io.quorate.network.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class AddressRangeTest {
    @Test
    void aHostHasOneIpv4AddressOrOneIpv6Slash64() throws UnknownHostException {
        assertThat(host("192.0.2.1")).isEqualTo(host("::ffff:192.0.2.1")).isNotEqualTo(host("192.0.2.2"));
        assertThat(host("2001:db8:1:2::1"))
                .isEqualTo(host("2001:db8:1:2:ffff::9"))
                .isNotEqualTo(host("2001:db8:1:3::1"));
    }

    @Test
    void allLoopbackAddressesAreOneHost() throws UnknownHostException {
        assertThat(host("::1")).isEqualTo(host("127.9.9.9")).isEqualTo(AddressRange.LOOPBACK);
    }

    @Test
    void aNetworkIsAnIpv4Slash16OrAnIpv6Slash32() throws UnknownHostException {
        assertThat(network("10.1.0.1")).isEqualTo(network("10.1.255.9")).isNotEqualTo(network("10.2.0.1"));
        assertThat(network("2001:db8:1::1"))
                .isEqualTo(network("2001:db8:ffff::9"))
                .isNotEqualTo(network("2001:db9:1::1"));
    }

    /** Nodes keep this text on disk, so it must not change. */
    @Test
    void theTextOfANetworkIsStable() throws UnknownHostException {
        assertThat(network("10.1.0.1").text()).isEqualTo("[10, 1]");
        assertThat(network("2001:db8::1").text()).isEqualTo("[32, 1, 13, -72]");
    }

    @Test
    void aSocketAddressWithoutAnIpAddressHasNoNetwork() throws UnknownHostException {
        InetAddress address = InetAddress.getByName("10.1.0.1");
        assertThat(Origin.of(new InetSocketAddress(address, 1)).network()).isEqualTo(network("10.1.0.1"));
        assertThat(Origin.of(InetSocketAddress.createUnresolved("a.example", 1)).network())
                .isEqualTo(AddressRange.NONE);
    }

    private static AddressRange host(String address) throws UnknownHostException {
        return AddressRange.host(InetAddress.getByName(address));
    }

    private static AddressRange network(String address) throws UnknownHostException {
        return AddressRange.network(InetAddress.getByName(address));
    }
}
