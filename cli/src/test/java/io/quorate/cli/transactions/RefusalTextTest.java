package io.quorate.cli.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalTextTest {
    @Test
    void aJoinWithoutStakeIsToldAboutProposals() {
        PublicKey key = DevelopmentKeys.EVE.consensus().publicKey();
        List<Operation> join = List.of(StakingCalls.join(key, Signature.of(new byte[64])));

        assertThat(SigningClient.advice("NOT_A_VALIDATOR", join)).contains("--set-stake", "quorate proposal list");
        assertThat(SigningClient.advice("ALREADY_A_VALIDATOR", join)).isEmpty();
        assertThat(SigningClient.advice("NOT_A_VALIDATOR", List.of(StakingCalls.leave())))
                .isEmpty();
    }
}
