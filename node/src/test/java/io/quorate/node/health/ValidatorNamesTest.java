package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.staking.ConsensusKeys;
import io.quorate.chain.staking.StakeTotals;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.state.Overlay;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.Chains;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Validator sets change, so the key identifies a validator, and not its index in genesis. */
class ValidatorNamesTest {
    private final ValidatorSet four = Chains.load("local4").validators();
    private final ValidatorSet two =
            ValidatorSet.of(List.of(four.get(new ValidatorIndex(3)), four.get(new ValidatorIndex(0))));
    private final EpochSets sets = EpochSets.of(new Epoch(1), four).with(new Epoch(2), two, Parameters.MAX_LIMITS);

    private final Overlay state = new Overlay(key -> Optional.empty());

    /** Records an account as the ledger does when it joins. */
    private void join(String name, DevelopmentKeys owner, PublicKey... keys) {
        PublicKey account = owner.operator().publicKey();
        for (PublicKey key : keys) {
            ConsensusKeys.bind(state, key, account);
        }
        StakeTotals.open(
                state, ValidatorAccount.outside(account, new VotingPower(1)).named(name, keys[0]));
    }

    private ValidatorNames names(Genesis genesis) {
        return new ValidatorNames(genesis, sets::get, () -> state);
    }

    @Test
    void theNameFollowsTheKeyInTheEpochsSet() {
        ValidatorNames names = names(Chains.load("local4"));
        assertThat(names.of(new Epoch(1), new ValidatorIndex(0))).isEqualTo("alice");
        assertThat(names.of(new Epoch(2), new ValidatorIndex(0))).isEqualTo("dave");
        assertThat(names.of(four)).containsExactly("alice", "bob", "charlie", "dave");
    }

    @Test
    void aValidatorUnknownToGenesisIsNamedByItsKey() {
        ValidatorNames names = names(Chains.load("dev"));
        ValidatorIndex dave = new ValidatorIndex(3);
        assertThat(names.of(new Epoch(1), dave))
                .isEqualTo("validator " + four.get(dave).key().toHex().substring(0, 8));
    }

    @Test
    void anUnknownValidatorIsNamedByItsIndex() {
        ValidatorNames names = names(Chains.load("local4"));
        assertThat(names.of(new Epoch(2), new ValidatorIndex(2))).isEqualTo("validator 2");
        assertThat(names.of(new Epoch(7), new ValidatorIndex(0))).isEqualTo("validator 0");
    }

    /** Dashboards and silenced alerts go on working after a rotation. */
    @Test
    void aValidatorKeepsItsNameThroughJoinsAndRotations() {
        PublicKey first = DevelopmentKeys.DAVE.consensus().publicKey();
        PublicKey second = DevelopmentKeys.EVE.consensus().publicKey();
        join("frankfurt-1", DevelopmentKeys.DAVE, first, second);
        ValidatorNames names = names(Chains.load("dev"));

        assertThat(names.of(first)).isEqualTo("frankfurt-1");
        assertThat(names.of(second)).isEqualTo("frankfurt-1");
        assertThat(names.of(new Epoch(1), new ValidatorIndex(3))).isEqualTo("frankfurt-1");
    }

    @Test
    void aNewcomerCannotTakeTheNameOfAnother() {
        PublicKey alice = DevelopmentKeys.ALICE.consensus().publicKey();
        PublicKey dave = DevelopmentKeys.DAVE.consensus().publicKey();
        join("alice", DevelopmentKeys.ALICE, alice);
        join("alice", DevelopmentKeys.DAVE, dave);
        ValidatorNames names = names(Chains.load("dev"));

        assertThat(names.of(alice)).isEqualTo("alice");
        assertThat(names.of(dave))
                .isEqualTo("alice "
                        + DevelopmentKeys.DAVE.operator().publicKey().toHex().substring(0, 8));
    }
}
