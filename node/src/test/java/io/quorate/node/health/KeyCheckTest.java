package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.rpc.LogCapture;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The validator set has the key of Alice, and not that of Eve. */
class KeyCheckTest {
    private static final ReplicaSnapshot AT_SIX = StallDetectorTest.at(6, new Waiting.Start(), Optional.empty());

    private DevelopmentKeys registered = DevelopmentKeys.ALICE;
    private final KeyCheck eve =
            holding(VotingKeys.of(DevelopmentKeys.EVE.validator().signer()));

    private KeyCheck holding(VotingKeys keys) {
        return new KeyCheck(
                keys,
                () -> Optional.of(
                        new ValidatorAccount.Keys(registered.validator().publicKey(), Optional.empty())));
    }

    private static NodeSigning verdict(KeyCheck check, long peerHeight, boolean finalizing) {
        PeerSummary peer = new PeerSummary(
                new PeerId("12D3"),
                "somewhere",
                true,
                Optional.of("bob"),
                Optional.empty(),
                Duration.ZERO,
                peerHeight,
                0,
                0,
                0);
        check.check(AT_SIX, List.of(peer), finalizing);
        return check.signing(SigningState.NO_VALIDATOR);
    }

    @Test
    void aWrongKeyIsLoggedOnceAndReportedUntilTheAccountHasLeftTheSet() {
        try (LogCapture log = new LogCapture("quorate.node")) {
            assertThat(verdict(eve, 7, true)).isEqualTo(NodeSigning.WRONG_KEY);
            assertThat(verdict(eve, 7, true)).isEqualTo(NodeSigning.WRONG_KEY);
            assertThat(eve.lacked()).contains(DevelopmentKeys.ALICE.validator().publicKey());
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("docs/lost-key.md"))
                    .hasSize(1);
        }
        registered = DevelopmentKeys.FERDIE;
        assertThat(verdict(eve, 7, true)).isEqualTo(NodeSigning.NO_VALIDATOR);
    }

    @Test
    void onAHaltedChainTheKeyIsJudgedAtTheHeightOfThePeers() {
        assertThat(verdict(eve, 900, false)).isEqualTo(NodeSigning.NO_VALIDATOR);
        assertThat(verdict(eve, 6, false)).isEqualTo(NodeSigning.WRONG_KEY);
    }

    @Test
    void aNodeThatIsNotMeantToVoteLacksNoKey() {
        assertThat(verdict(holding(VotingKeys.of()), 6, true)).isEqualTo(NodeSigning.NO_VALIDATOR);
    }
}
