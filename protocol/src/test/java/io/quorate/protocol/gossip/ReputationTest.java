package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.gossip.Reputation.Sanction;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** network.md, Defence. */
class ReputationTest {
    private static final PeerId BOB = new PeerId("12D3bob");

    private long millis = 1_000_000;
    private final Reputation reputation = newReputation();

    private Reputation newReputation() {
        return new Reputation(() -> millis, Duration.ofMinutes(1), Duration.ofMinutes(3));
    }

    private void advance(Duration time) {
        millis += time.toMillis();
    }

    @Test
    void thePenaltyScoreHalvesEveryTenMinutes() {
        assertThat(reputation.penaltyScore(BOB)).isZero();
        assertThat(reputation.penalize(BOB, PeerFault.MALFORMED, false)).isEqualTo(new Sanction.None());
        assertThat(reputation.penaltyScore(BOB)).isEqualTo(60);
        advance(Duration.ofMinutes(10));
        assertThat(reputation.penaltyScore(BOB)).isEqualTo(30);
        assertThat(reputation.penalize(BOB, PeerFault.MALFORMED, false)).isEqualTo(new Sanction.None());
        advance(Duration.ofMinutes(10));
        assertThat(reputation.penaltyScore(BOB)).isEqualTo(45);
    }

    @Test
    void eachBanClearsTheScoreAndIsTwiceAsLongUpToTheLimit() {
        for (int minutes : List.of(1, 2, 3, 3)) {
            Duration time = Duration.ofMinutes(minutes);
            assertThat(reputation.penalize(BOB, PeerFault.WRONG_CHAIN, false)).isEqualTo(new Sanction.Ban(time));
            assertThat(reputation.banned(BOB, false)).contains(time);
            assertThat(reputation.penaltyScore(BOB)).isZero();
            advance(time);
            assertThat(reputation.banned(BOB, false)).isEmpty();
        }
    }

    @Test
    void aMemberOnlyLosesItsConnectionHoweverOftenItIsAtFault() {
        for (int i = 0; i < 100; i++) {
            for (PeerFault fault : PeerFault.values()) {
                assertThat(reputation.penalize(BOB, fault, true)).isEqualTo(new Sanction.Disconnect());
            }
        }
        assertThat(reputation.banned(BOB, false)).isEmpty();
    }

    @Test
    void aBanForFaultsEndsWhenItsPeerBecomesAMemberAndIsNotStored() {
        reputation.penalize(BOB, PeerFault.WRONG_CHAIN, false);

        assertThat(reputation.banned(BOB, true)).isEmpty();
        assertThat(reputation.operatorBans()).isEmpty();
    }

    @Test
    void theOperatorsBanReplacesABanForFaults() {
        reputation.penalize(BOB, PeerFault.WRONG_CHAIN, false);
        reputation.ban(new BanTarget.Peer(BOB), Duration.ofSeconds(1));
        assertThat(reputation.banned(BOB, true)).contains(Duration.ofSeconds(1));

        advance(Duration.ofSeconds(1));
        assertThat(reputation.banned(BOB, false)).isEmpty();
    }

    @Test
    void theOperatorCanLiftABanForFaults() {
        reputation.penalize(BOB, PeerFault.WRONG_CHAIN, false);

        assertThat(reputation.unban(new BanTarget.Peer(BOB))).isTrue();
        assertThat(reputation.banned(BOB, false)).isEmpty();
        assertThat(reputation.unban(new BanTarget.Peer(BOB))).isFalse();
    }

    @Test
    void thePeerWithTheOldestFaultIsForgottenFirst() {
        reputation.penalize(BOB, PeerFault.MALFORMED, false);
        for (int other = 1; other < Reputation.MAX_PEERS; other++) {
            reputation.penalize(new PeerId("12D3other" + other), PeerFault.MALFORMED, false);
        }
        assertThat(reputation.penaltyScore(BOB)).isEqualTo(60);
        reputation.penalize(new PeerId("12D3last"), PeerFault.MALFORMED, false);
        assertThat(reputation.penaltyScore(BOB)).isZero();
        assertThat(reputation.penaltyScore(new PeerId("12D3other1"))).isEqualTo(60);
    }

    @Test
    void madeUpPeersDoNotPushOutABanOfTheOperator() {
        reputation.ban(new BanTarget.Peer(BOB), Duration.ofSeconds(30));
        Reputation restarted = newReputation();
        restarted.restore(reputation.operatorBans());
        for (Reputation each : List.of(reputation, restarted)) {
            for (int other = 0; other <= Reputation.MAX_PEERS; other++) {
                each.penalize(new PeerId("12D3other" + other), PeerFault.WRONG_CHAIN, false);
            }
            assertThat(each.banned(BOB, false)).isPresent();
        }
    }
}
