package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.p2p.admission.Principal;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReceivedRefusalsTest {
    private static final PeerId PEER = new PeerId("12D3");
    private static final Principal BOB = new Principal.Member("bob");
    private static final ConnectionRefusal FULL = ConnectionRefusal.of(ConnectionRefusal.Cause.FULL);

    private long nanos;
    private final ReceivedRefusals refusals = new ReceivedRefusals(Duration.ofNanos(10), () -> nanos);

    @Test
    void neitherStrangersNorTheManyNodesOfAMemberDisplaceARefusal() {
        refusals.add(PEER, Principal.OPERATOR, FULL);
        for (int i = 0; i < 1_000; i++) {
            refusals.add(new PeerId("stranger" + i), Principal.PUBLIC, FULL);
            refusals.add(new PeerId("node" + i), BOB, FULL);
        }

        assertThat(refusals.recent()).extracting(ReceivedRefusals.Refused::by).containsExactly("bob", "peer 12D3");
    }

    @Test
    void aRefusalIsForgottenWhenThePeerAcceptsOrDoesNotRepeatIt() {
        refusals.add(PEER, BOB, FULL);
        refusals.connected(PEER);
        assertThat(refusals.recent()).isEmpty();

        refusals.add(PEER, BOB, FULL);
        nanos = 10;
        assertThat(refusals.recent()).hasSize(1);
        nanos = 11;
        assertThat(refusals.recent()).isEmpty();
    }
}
