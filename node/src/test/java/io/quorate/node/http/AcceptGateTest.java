package io.quorate.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.node.transport.Clocks;
import io.quorate.node.transport.WorkBudget;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/** operations.md, Load shedding. */
class AcceptGateTest {
    private int shedding = 1;
    private final EmbeddedChannel listener = new EmbeddedChannel(
            new AcceptGate(new WorkBudget(new Clocks(InstantSource.system(), () -> 0, () -> 0), () -> shedding)));

    private int accepted(String address, int connections) {
        listener.inboundMessages().clear();
        for (int i = 0; i < connections; i++) {
            listener.writeInbound(new EmbeddedChannel() {
                @Override
                protected SocketAddress remoteAddress0() {
                    return new InetSocketAddress(address, 1);
                }
            });
        }
        return listener.inboundMessages().size();
    }

    @Test
    void onlyHeavyCallersOfOtherMachinesAreClosedAndOnlyWhileTheNodeShedsLoad() {
        assertThat(accepted("192.0.2.1", 6_000)).isEqualTo(6_000);

        shedding = 32;
        assertThat(accepted("192.0.2.1", 10)).isZero();
        assertThat(accepted("198.51.100.1", 10)).isEqualTo(10);
        assertThat(accepted("127.0.0.1", 1_000)).isEqualTo(1_000);
    }
}
