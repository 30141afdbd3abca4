package io.quorate.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import org.junit.jupiter.api.Test;

/** consensus.md, Idle: empty blocks are limited for each validator that causes them. */
class PassCreditsTest {
    private static final PublicKey EVE = PublicKey.of(Sha256.hash(new byte[1]).toBytes());
    private static final PublicKey BOB = PublicKey.of(Sha256.hash(new byte[2]).toBytes());

    private final PassCredits passes = new PassCredits();
    private long view;

    /** Returns how many empty blocks a hundred passes of a validator cause. */
    private int emptyBlocks(PublicKey validator) {
        int blocks = 0;
        for (int i = 0; i < 100; i++) {
            Round round = Round.of(1, ++view);
            passes.add(validator, round);
            blocks += passes.isAwaited(round) ? 1 : 0;
            passes.charge(round);
        }
        return blocks;
    }

    @Test
    void aValidatorUsesUpOnlyItsOwnCredit() {
        assertThat(emptyBlocks(EVE)).isEqualTo(PassCredits.MAX_CREDIT);
        assertThat(emptyBlocks(BOB)).isEqualTo(PassCredits.MAX_CREDIT);
    }

    @Test
    void aRefillGivesOneBlockAndANewEpochNone() {
        emptyBlocks(EVE);

        passes.refill();
        passes.retain(ValidatorSet.of(List.of(new Validator(EVE, new VotingPower(1)))));

        assertThat(emptyBlocks(EVE)).isEqualTo(1);
    }
}
