package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PacketLinksTest {
    private static final long MILLISECOND = 1_000_000;

    /** At this rate, a packet of 1,250 bytes takes a millisecond. */
    private final Uplink uplink = new Uplink(new NodePlan.Line(40, 10), 0);

    @Test
    void aPacketArrivesAfterThoseBeforeItAndTheDelay() {
        assertThat(uplink.send(1_250, 0)).hasValue(41 * MILLISECOND);
        assertThat(uplink.send(2_500, 0)).hasValue(43 * MILLISECOND);
    }

    @Test
    void anIdleUplinkSavesNothingUp() {
        assertThat(uplink.send(1_250, 500 * MILLISECOND)).hasValue(541 * MILLISECOND);
        assertThat(uplink.send(1_250, 500 * MILLISECOND)).hasValue(542 * MILLISECOND);
    }

    @Test
    void aFullBufferDropsPacketsUntilItHasRoomAgain() {
        assertThat(Stream.generate(() -> uplink.send(1_250, 0)).limit(200).filter(OptionalLong::isPresent))
                .as("the packet that is being sent, and those of the next 100 ms")
                .hasSize(101);
        assertThat(uplink.send(1_250, MILLISECOND)).hasValue(142 * MILLISECOND);
    }

    @Test
    void theCheckRefusesConnectionsThatBypassTheLinksOrUseAnotherCongestionControl() {
        String client = "0 0 172.16.1.2:9944 172.16.1.1:40000 bbr rto:204 minrtt:0.02\n";
        String peer = "0 0 10.1.0.1:30333 10.2.0.1:50000 cubic rto:404 minrtt:200.2\n";

        assertThat(PacketLinks.checkConnections(client + peer, address -> 200)).isOne();
        assertThatThrownBy(() -> PacketLinks.checkConnections(peer.replace("cubic", "bbr"), address -> 200))
                .hasMessageContaining("the congestion control");
        assertThatThrownBy(() -> PacketLinks.checkConnections(peer.replace("200.2", "100.1"), address -> 200))
                .hasMessageContaining("the shortest round trip");
        assertThatThrownBy(() -> PacketLinks.checkConnections(client, address -> 200))
                .hasMessageContaining("the connections over links");
    }
}
