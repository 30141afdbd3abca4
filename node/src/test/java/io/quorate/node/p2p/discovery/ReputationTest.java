package io.quorate.node.p2p.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.p2p.TestClock;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** network.md, Defence. */
class ReputationTest {
    private static final PeerId BOB = new PeerId("12D3bob");

    private final TestClock clock = new TestClock();
    private final Reputation reputation = new Reputation(clock, Duration.ofMinutes(1), Duration.ofHours(24));

    @Test
    void thePenaltyScoreHalvesEveryTenMinutes() {
        assertThat(reputation.penaltyScore(BOB)).isZero();
        assertThat(reputation.penalize(BOB, PeerFault.MALFORMED)).isEmpty();
        assertThat(reputation.penaltyScore(BOB)).isEqualTo(60);
        clock.advance(Duration.ofMinutes(10));
        assertThat(reputation.penaltyScore(BOB)).isEqualTo(30);
        assertThat(reputation.penalize(BOB, PeerFault.UNREQUESTED)).isEmpty();
        assertThat(reputation.penaltyScore(BOB)).isEqualTo(40);
        clock.advance(Duration.ofMinutes(20));
        assertThat(reputation.penaltyScore(BOB)).isEqualTo(10);
    }

    @Test
    void aBanClearsThePenaltyScore() {
        assertThat(reputation.penalize(BOB, PeerFault.WRONG_CHAIN)).isPresent();
        assertThat(reputation.banned(BOB)).isPresent();
        assertThat(reputation.penaltyScore(BOB)).isZero();
    }

    @Test
    void thePeerWithTheOldestFaultIsForgottenFirst() {
        reputation.penalize(BOB, PeerFault.MALFORMED);
        for (int other = 1; other < Reputation.MAX_PEERS; other++) {
            reputation.penalize(new PeerId("12D3other" + other), PeerFault.MALFORMED);
        }
        assertThat(reputation.penaltyScore(BOB)).isEqualTo(60);
        reputation.penalize(new PeerId("12D3last"), PeerFault.MALFORMED);
        assertThat(reputation.penaltyScore(BOB)).isZero();
        assertThat(reputation.penaltyScore(new PeerId("12D3other1"))).isEqualTo(60);
    }

    @Test
    void madeUpPeersDoNotPushOutABanOfTheOperator() {
        reputation.ban(BOB, Duration.ofSeconds(30));
        Reputation restarted = new Reputation(clock, Duration.ofMinutes(1), Duration.ofHours(24));
        restarted.restore(reputation.kept());
        for (Reputation each : List.of(reputation, restarted)) {
            for (int other = 0; other <= Reputation.MAX_PEERS; other++) {
                each.penalize(new PeerId("12D3other" + other), PeerFault.WRONG_CHAIN);
            }
            assertThat(each.banned(BOB)).isPresent();
        }
    }
}
