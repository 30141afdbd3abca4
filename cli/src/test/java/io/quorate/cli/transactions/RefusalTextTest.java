package io.quorate.cli.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.StakingOperation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalTextTest {
    @Test
    void aJoinWithoutStakeIsToldAboutItsGrant() {
        PublicKey key = DevelopmentKeys.EVE.validator().publicKey();
        List<Operation> join = List.of(new StakingOperation.Join("eve", key, Signature.of(new byte[64])));

        assertThat(AccountClient.advice("NOT_A_VALIDATOR", key, join))
                .contains("quorate validator grant --account " + key.toHex());
        assertThat(AccountClient.advice("ALREADY_A_VALIDATOR", key, join)).isEmpty();
        assertThat(AccountClient.advice("NOT_A_VALIDATOR", key, List.of(new StakingOperation.Leave())))
                .isEmpty();
    }
}
