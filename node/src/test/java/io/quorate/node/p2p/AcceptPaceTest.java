package io.quorate.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

/** operations.md, Load shedding. */
class AcceptPaceTest {
    private long nanos;

    /** Of a thousand connections in one second. */
    private int accepted(int shedding, boolean validator) {
        EmbeddedChannel listener = new EmbeddedChannel(new AcceptPace(() -> shedding, child -> validator, () -> nanos));
        for (int i = 0; i < 1_000; i++) {
            nanos += 1_000_000;
            listener.writeInbound(new EmbeddedChannel());
        }
        return listener.inboundMessages().size();
    }

    @Test
    void onlyUntrustedPeersArePacedAndOnlyWhileTheNodeShedsLoad() {
        assertThat(accepted(1, false)).isEqualTo(1_000);
        assertThat(accepted(32, true)).isEqualTo(1_000);
        assertThat(accepted(32, false)).isEqualTo(15);
    }
}
