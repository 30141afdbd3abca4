package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.protocol.port.VotingKeys;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** signer.md, When the validator is silent. */
class SignerHealthTest {
    private static NodeHealth withAbsentSigner(VotingKeys keys) {
        HealthFixture node = new HealthFixture(keys, Duration.ofSeconds(1), () -> 0, () -> 0);
        node.signerProblem = Optional.of(new SignerProblem(NodeSigning.SIGNER_ABSENT, "Connection refused"));
        return node.check();
    }

    @Test
    void anAbsentSignerFailsTheHealthCheck() {
        assertThat(withAbsentSigner(VotingKeys.of()).unhealthy().map(Finding::text))
                .contains("this validator cannot sign: it is not connected to its signer (Connection refused)");
    }

    @Test
    void absentSignerDoesNotFailTheHealthCheckWhileALocalKeyVotes() {
        assertThat(withAbsentSigner(
                                VotingKeys.of(DevelopmentKeys.ALICE.consensus().signer()))
                        .signing()
                        .isFault())
                .isFalse();
    }
}
