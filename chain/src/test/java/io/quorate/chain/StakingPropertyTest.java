package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.staking.ActivationQueue;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks invariants of stake, validator sets and the activation queue under random operations and faults. */
@Tag("full")
class StakingPropertyTest {
    private MemberChain chain = MemberChain.of(1);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void invariantsHoldUnderRandomOperations(long seed) {
        Random random = new Random(seed);
        RandomStaking staking = new RandomStaking(random);
        chain = staking.chain();
        for (int step = 0; step < 150; step++) {
            String what = "seed " + seed + ", step " + step;
            if (random.nextInt(5) == 0) {
                Map<PublicKey, ValidatorAccount> before = accounts();
                ValidatorSet ending = chain.set();
                chain.endEpoch();
                checkChange(what, ending, before);
            } else {
                staking.act();
            }
            checkState(what);
        }
    }

    /**
     * Executed, restored and restarted nodes give the same verdict, work and roots for every block (ledger.md, Work).
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void nodesWithDifferentHistoriesAgree(long seed) {
        RandomStaking staking = new RandomStaking(new Random(seed));
        staking.chain().compareHistories(seed);
        for (int step = 0; step < 60; step++) {
            staking.step();
        }
    }

    private Map<PublicKey, ValidatorAccount> accounts() {
        Map<PublicKey, ValidatorAccount> all = new TreeMap<>();
        chain.staking().validators(0, 100).forEach(account -> all.put(account.account(), account));
        return all;
    }

    private void checkState(String what) {
        long stake = 0;
        for (ValidatorAccount account : accounts().values()) {
            stake += account.stake().units();
            assertThat(account.membershipEntry().isPresent())
                    .as("%s: %s", what, account)
                    .isEqualTo(account.status().isWaiting());
            account.membershipEntry()
                    .ifPresent(place -> assertThat(ActivationQueue.at(chain.state(), place))
                            .as("%s: %s", what, account)
                            .contains(
                                    new ActivationQueue.Entry(account.account(), ActivationQueue.Purpose.MEMBERSHIP)));
        }
        assertThat(chain.staking().stakeTotals().stake().units()).as(what).isEqualTo(stake);
        for (Validator validator : chain.set().validators()) {
            ValidatorAccount account =
                    chain.staking().validatorOf(validator.key()).orElseThrow();
            assertThat(account.keys().map(ValidatorAccount.Keys::current))
                    .as("%s: %s", what, account)
                    .contains(validator.key());
        }
    }

    /** Checks the change from one set to the next: who left, who joined, and how much power moved. */
    private void checkChange(String what, ValidatorSet ending, Map<PublicKey, ValidatorAccount> before) {
        ValidatorSet next = chain.set();
        TreeMap<PublicKey, Long> powers = new TreeMap<>();
        for (Validator validator : next.validators()) {
            ValidatorAccount account =
                    chain.staking().validatorOf(validator.key()).orElseThrow();
            powers.put(account.account(), validator.power().units());
            assertThat(account.status().isJailed() && next.size() > 1)
                    .as("%s: %s is in the set", what, account)
                    .isFalse();
            assertThat(validator.leaderWeight())
                    .as(what)
                    .isEqualTo(account.score().weight(validator.power(), chain.genesis.staking()));
        }
        List<Long> moved = new ArrayList<>();
        List<PublicKey> order = new ArrayList<>();
        for (ValidatorIndex index : ending.indexes()) {
            ValidatorAccount account =
                    chain.staking().validatorOf(ending.get(index).key()).orElseThrow();
            ValidatorStatus was =
                    before.getOrDefault(account.account(), account).status();
            Long power = powers.remove(account.account());
            if (power == null) {
                assertThat(was.isJailed() || was == ValidatorStatus.LEAVING)
                        .as("%s: %s left", what, account)
                        .isTrue();
                if (!was.isJailed()) {
                    moved.add(ending.get(index).power().units());
                }
            } else {
                order.add(account.account());
                long change = Math.abs(power - ending.get(index).power().units());
                if (change > 0 && !was.isJailed()) {
                    moved.add(change);
                }
            }
        }
        // The remaining validators have joined.
        powers.forEach((account, power) -> {
            assertThat(before.getOrDefault(
                                    account, chain.staking().validator(account).orElseThrow())
                            .status())
                    .as("%s: %s joined", what, account)
                    .isIn(ValidatorStatus.JOINING, ValidatorStatus.UNJAILING);
            assertThat(power)
                    .isEqualTo(chain.staking()
                            .validator(account)
                            .orElseThrow()
                            .stake()
                            .units());
            moved.add(power);
        });
        long sum = moved.stream().mapToLong(Long::longValue).sum();
        assertThat(moved.size() <= 1 || 3 * sum <= ending.total().units())
                .as("%s: %s moved of %s", what, moved, ending)
                .isTrue();
        assertThat(next.validators().stream()
                        .limit(order.size())
                        .map(validator -> chain.staking()
                                .validatorOf(validator.key())
                                .orElseThrow()
                                .account())
                        .toList())
                .as("%s: who stays keeps its order", what)
                .isEqualTo(order);
    }
}
