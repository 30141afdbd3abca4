package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.LogCapture;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The validator set has the key of Alice, and not that of Eve. */
class MissingKeyTest {
    private static final ReplicaSnapshot AT_SIX = HealthMonitorTest.at(6, new Waiting.Start(), Optional.empty());

    private final HealthFixture eve =
            holding(VotingKeys.of(DevelopmentKeys.EVE.consensus().signer()));

    private HealthFixture holding(VotingKeys keys) {
        HealthFixture node = new HealthFixture(keys, Duration.ofSeconds(1), () -> 0, () -> 0);
        node.registered = HealthFixture.key("alice");
        return node;
    }

    private static NodeSigning verdict(HealthFixture node, long peerHeight, boolean finalizing) {
        PeerSummary peer = new PeerSummary(
                new PeerId("12D3"),
                "somewhere",
                Optional.empty(),
                true,
                Optional.of("bob"),
                Optional.empty(),
                Duration.ZERO,
                peerHeight,
                0,
                0,
                0,
                PeerSummary.Clones.NONE,
                Optional.empty(),
                0);
        if (finalizing) {
            node.check(HealthMonitorTest.at(5, new Waiting.Start(), Optional.empty()), List.of(peer));
        }
        return node.check(AT_SIX, List.of(peer)).signing();
    }

    @Test
    void aWrongKeyIsLoggedOnceAndReportedUntilTheAccountHasLeftTheSet() {
        try (LogCapture log = new LogCapture("quorate.node")) {
            assertThat(verdict(eve, 7, true)).isEqualTo(NodeSigning.WRONG_KEY);
            assertThat(verdict(eve, 7, true)).isEqualTo(NodeSigning.WRONG_KEY);
            assertThat(eve.check().missingKey())
                    .contains(DevelopmentKeys.ALICE.consensus().publicKey());
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("docs/operate/recovery.md#a-key-is-lost"))
                    .hasSize(1);
        }
        eve.registered = HealthFixture.key("ferdie");
        assertThat(verdict(eve, 7, true)).isNotEqualTo(NodeSigning.WRONG_KEY);
    }

    @Test
    void onAHaltedChainTheKeyIsJudgedAtTheHeightOfThePeers() {
        assertThat(verdict(eve, 900, false)).isNotEqualTo(NodeSigning.WRONG_KEY);
        assertThat(verdict(eve, 6, false)).isEqualTo(NodeSigning.WRONG_KEY);
    }

    @Test
    void fullNodeReportsNoMissingKey() {
        assertThat(verdict(holding(VotingKeys.of()), 6, true)).isNotEqualTo(NodeSigning.WRONG_KEY);
    }
}
