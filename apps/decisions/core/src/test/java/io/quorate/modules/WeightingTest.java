package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.BuiltInTestChain.BEN;
import static io.quorate.modules.Poll.listed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.chain.FailureCode;
import io.quorate.chain.MemberChain;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.decisions.queries.DecisionQueries.Tally;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ledger.md, Decisions: the weight of votes. */
class WeightingTest {
    private static DecisionRules rules(QuorumKind quorum, Weighting weighting, String... ids) {
        return new DecisionRules(listed(ids), quorum, weighting, BallotRule.withoutDeadline());
    }

    private static BuiltInTestChain chain(long alice, long bob, long granted) {
        BuiltInSettings limits = new BuiltInSettings(
                1_000,
                1_000,
                1 << 20,
                Duration.ZERO,
                List.of(
                        new BuiltInSettings.Weight(BuiltInTestChain.keyOf("anna/i"), granted),
                        new BuiltInSettings.Weight(BuiltInTestChain.keyOf("ben/i"), 1)));
        BuiltInTestChain chain = new BuiltInTestChain(limits, alice, bob, 1);
        chain.register("alice/i", "bob/i", "anna/i", "ben/i");
        return chain;
    }

    private static Status vote(BuiltInTestChain chain, String instance, String value) {
        return Status.valueOf(chain.cast(QuorumCalls.vote(instance, "ben/t", value, Optional.empty()))
                .getVoted()
                .getStatus()
                .name());
    }

    private static DecisionView view(BuiltInTestChain chain) {
        return chain.decision("ben/t").orElseThrow();
    }

    @Test
    void theWeightIsTheStakeOrTheWeightFromGenesis() {
        BuiltInTestChain chain = chain(30, 20, 7);
        chain.succeed(
                BEN,
                QuorumCalls.open(
                        "ben/t", rules(QuorumKind.PLURALITY, Weighting.STAKE, "alice/i", "bob/i", "anna/i", "ben/i")));

        assertThat(view(chain).electors())
                .containsExactly(
                        new Elector("alice/i", 30),
                        new Elector("anna/i", 7),
                        new Elector("ben/i", 1),
                        new Elector("bob/i", 20));
        assertThat(view(chain).rules().electors().weight()).isEqualTo(58);
    }

    @Test
    void weightGrantedInGenesisIsAlsoUsedAsTheEffectiveWeight() {
        BuiltInTestChain chain = chain(30, 20, 7);
        chain.succeed(
                BEN,
                QuorumCalls.open(
                        "ben/t",
                        rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "alice/i", "bob/i", "anna/i", "ben/i")));

        assertThat(view(chain).electors())
                .containsExactly(
                        new Elector("alice/i", 30),
                        new Elector("anna/i", 7),
                        new Elector("ben/i", 1),
                        new Elector("bob/i", 20));
    }

    @Test
    void theValueWithTheMostWeightWinsAPlurality() {
        BuiltInTestChain chain = chain(30, 20, 7);
        chain.succeed(
                BEN,
                QuorumCalls.open(
                        "ben/t", rules(QuorumKind.PLURALITY, Weighting.STAKE, "alice/i", "bob/i", "anna/i", "ben/i")));

        vote(chain, "ben/i", "x");
        vote(chain, "anna/i", "x");
        assertThat(vote(chain, "bob/i", "y")).as("the quorum counts instances").isEqualTo(Status.DECIDED);
        assertThat(view(chain).result()).contains("y");
        assertThat(view(chain).tally()).containsExactly(new Tally("x", 8), new Tally("y", 20));
    }

    @Test
    void aSupermajorityCountsWeightNotInstances() {
        BuiltInTestChain chain = chain(30, 20, 7);
        chain.succeed(
                BEN,
                QuorumCalls.open(
                        "ben/t",
                        rules(QuorumKind.SUPERMAJORITY, Weighting.STAKE, "alice/i", "bob/i", "anna/i", "ben/i")));

        assertThat(view(chain).rules().required()).isEqualTo(39);
        vote(chain, "alice/i", "x");
        assertThat(vote(chain, "anna/i", "x")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, "ben/i", "x")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, "bob/i", "x")).isEqualTo(Status.DECIDED);
    }

    @Test
    void oneHeavyVoteCanDecideOrBlockASupermajority() {
        BuiltInTestChain chain = chain(40, 20, 1);
        chain.succeed(
                BEN, QuorumCalls.open("ben/t", rules(QuorumKind.SUPERMAJORITY, Weighting.STAKE, "alice/i", "bob/i")));
        assertThat(vote(chain, "alice/i", "x")).as("40 of 60 is two thirds").isEqualTo(Status.DECIDED);

        BuiltInTestChain other = chain(39, 20, 1);
        other.succeed(
                BEN, QuorumCalls.open("ben/t", rules(QuorumKind.SUPERMAJORITY, Weighting.STAKE, "alice/i", "bob/i")));
        assertThat(vote(other, "alice/i", "x")).as("39 of 59 is not").isEqualTo(Status.OPEN);
        assertThat(vote(other, "bob/i", "y")).isEqualTo(Status.NO_CONSENSUS);
    }

    /** Of values that tie by weight, the one that reached that weight first. */
    @Test
    void tiesGoToTheValueThatReachedTheWeightFirst() {
        BuiltInTestChain chain = chain(5, 2, 3);
        chain.succeed(
                BEN,
                QuorumCalls.open(
                        "ben/t", rules(QuorumKind.PLURALITY, Weighting.STAKE, "alice/i", "bob/i", "anna/i", "ben/i")));

        vote(chain, "anna/i", "y");
        vote(chain, "alice/i", "x");
        assertThat(vote(chain, "bob/i", "y")).isEqualTo(Status.DECIDED);
        assertThat(view(chain).tally()).containsExactly(new Tally("y", 5), new Tally("x", 5));
        assertThat(view(chain).result()).contains("x");
    }

    @Test
    void aMajorityCountsWeightNotInstances() {
        BuiltInTestChain chain = chain(28, 20, 7);
        chain.succeed(
                BEN,
                QuorumCalls.open(
                        "ben/t", rules(QuorumKind.MAJORITY, Weighting.STAKE, "alice/i", "bob/i", "anna/i", "ben/i")));

        assertThat(vote(chain, "alice/i", "x")).as("28 of 56 is only half").isEqualTo(Status.OPEN);
        assertThat(vote(chain, "bob/i", "y")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, "anna/i", "y")).as("three of four have voted").isEqualTo(Status.OPEN);
        assertThat(vote(chain, "ben/i", "x")).isEqualTo(Status.DECIDED);
        assertThat(view(chain).result()).contains("x");
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKE", "EFFECTIVE"})
    void anElectorWithoutWeightIsListedWithWeightZero(Weighting weighting) {
        BuiltInTestChain chain = chainWithWeightless();

        chain.succeed(
                BEN, QuorumCalls.open("ben/t", rules(QuorumKind.MAJORITY, weighting, "alice/i", "ben/n1", "ben/n2")));

        assertThat(view(chain).electors())
                .as("two instances of one member share no weight if it has none")
                .containsExactly(new Elector("alice/i", 5), new Elector("ben/n1", 0), new Elector("ben/n2", 0));
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKE", "EFFECTIVE"})
    void aListWithoutAnyWeightIsRefused(Weighting weighting) {
        assertThat(chainWithWeightless()
                        .fail(
                                BEN,
                                QuorumCalls.open("ben/t", rules(QuorumKind.MAJORITY, weighting, "ben/n1", "ben/n2"))))
                .isEqualTo(FailureCode.NO_WEIGHT);
    }

    @ParameterizedTest
    @EnumSource(names = {"PLURALITY", "MAJORITY", "SUPERMAJORITY"})
    void votesWithoutWeightAreRecordedButDecideNothing(QuorumKind quorum) {
        BuiltInTestChain chain = chainWithWeightless();
        chain.succeed(
                BEN,
                QuorumCalls.open("ben/t", rules(quorum, Weighting.STAKE, "alice/i", "ben/n1", "ben/n2", "ben/n3")));

        for (String instance : List.of("ben/n1", "ben/n2", "ben/n3")) {
            assertThat(vote(chain, instance, "x")).isEqualTo(Status.OPEN);
        }

        assertThat(vote(chain, "alice/i", "y")).isEqualTo(Status.DECIDED);
        assertThat(view(chain).result()).contains("y");
        assertThat(view(chain).tally()).containsExactly(new Tally("x", 0), new Tally("y", 5));
    }

    @ParameterizedTest
    @EnumSource(names = {"PLURALITY", "MAJORITY", "SUPERMAJORITY"})
    void electorsWithoutWeightCannotBlockAResultByAbstaining(QuorumKind quorum) {
        BuiltInTestChain chain = chainWithWeightless();
        chain.succeed(
                BEN,
                QuorumCalls.open(
                        "ben/t", rules(quorum, Weighting.STAKE, "alice/i", "bob/i", "ben/n1", "ben/n2", "ben/n3")));

        assertThat(vote(chain, "bob/i", "x")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, "alice/i", "x")).isEqualTo(Status.DECIDED);
    }

    /** Alice weighs 5 and Bob 2. The instances n1, n2 and n3 have no weight. */
    private static BuiltInTestChain chainWithWeightless() {
        BuiltInTestChain chain = chain(5, 2, 3);
        chain.register("ben/n1", "ben/n2", "ben/n3");
        return chain;
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKE", "EFFECTIVE"})
    void aListThatCountsAStakeTwiceIsRefused(Weighting weighting) {
        BuiltInTestChain chain = chain(5, 2, 3);
        chain.register("alice/twin");

        assertThat(chain.fail(
                        BEN,
                        QuorumCalls.open(
                                "ben/t", rules(QuorumKind.MAJORITY, weighting, "alice/i", "bob/i", "alice/twin"))))
                .isEqualTo(FailureCode.SHARED_WEIGHT);
    }

    // ---- when weights are read

    @Test
    void weightsAreReadWhenTheDecisionOpens() {
        BuiltInTestChain chain = chain(1_000, 1_000, 1);
        chain.succeed(
                BEN, QuorumCalls.open("ben/before", rules(QuorumKind.PLURALITY, Weighting.STAKE, "alice/i", "bob/i")));
        chain.succeed(
                BEN,
                QuorumCalls.open("ben/ready", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "alice/i", "bob/i")));

        chain.submitEvidence(chain.equivocation("bob", new Epoch(1), 7));
        chain.succeed(
                BEN, QuorumCalls.open("ben/after", rules(QuorumKind.PLURALITY, Weighting.STAKE, "alice/i", "bob/i")));
        chain.succeed(
                BEN,
                QuorumCalls.open("ben/jailed", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "alice/i", "bob/i")));

        assertThat(weights(chain, "ben/before")).containsExactly(1_000L, 1_000L);
        assertThat(weights(chain, "ben/ready")).containsExactly(1_000L, 1_000L);
        assertThat(weights(chain, "ben/after")).as("a twentieth was slashed").containsExactly(1_000L, 950L);
        assertThat(weights(chain, "ben/jailed"))
                .as("a jailed validator has no weight")
                .containsExactly(1_000L, 0L);
    }

    @Test
    void theEffectiveWeightIsStakeTimesReputationTimesAge() {
        BuiltInTestChain chain = chain(1_000, 1_000, 1);
        for (int epoch = 0; epoch < 3; epoch++) {
            chain.blocksBy("alice", 20);
            chain.endEpoch();
        }
        chain.succeed(
                BEN, QuorumCalls.open("ben/t", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "alice/i", "bob/i")));

        assertThat(chain.accountOf("bob").score().reputation())
                .as("b made no blocks")
                .isLessThan(10_000);
        assertThat(weights(chain, "ben/t"))
                .containsExactlyElementsOf(Stream.of("alice", "bob")
                        .map(name -> chain.accountOf(name).score().weight(new VotingPower(1_000), Staking.DEFAULT))
                        .toList())
                .isNotEqualTo(List.of(1_000L, 1_000L));
    }

    @Test
    void theEffectiveWeightIsConstantWithinAnEpoch() {
        BuiltInTestChain chain = chain(1_000, 1_000, 1);
        chain.approve(chain.propose(MemberChain.setStake("alice", 1_500)), "alice", "bob");
        chain.succeed(BEN, QuorumCalls.open("ben/stake", rules(QuorumKind.MAJORITY, Weighting.STAKE, "alice/i")));
        chain.succeed(BEN, QuorumCalls.open("ben/now", rules(QuorumKind.MAJORITY, Weighting.EFFECTIVE, "alice/i")));
        chain.succeed(
                BuiltInTestChain.operator("alice"),
                MemberChain.rotation("alice", MemberChain.votes("alice"), MemberChain.votes("a2")));
        chain.succeed(
                BEN, QuorumCalls.open("ben/rotating", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "alice/i")));

        assertThat(weights(chain, "ben/stake")).containsExactly(1_500L);
        assertThat(weights(chain, "ben/now")).containsExactly(1_000L);
        assertThat(weights(chain, "ben/rotating")).containsExactly(1_000L);
        chain.endEpoch();
        chain.succeed(BEN, QuorumCalls.open("ben/later", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "alice/i")));
        long weight = chain.set()
                .get(chain.set().indexOf(MemberChain.votes("a2").publicKey()).orElseThrow())
                .leaderWeight();
        assertThat(weights(chain, "ben/later")).containsExactly(weight);
    }

    private static List<Long> weights(BuiltInTestChain chain, String topic) {
        return chain.decision(topic).orElseThrow().electors().stream()
                .map(Elector::weight)
                .toList();
    }

    // ---- extreme weights

    @Test
    void theLargestAndTheSmallestWeightsAddUpExactly() {
        long huge = VotingPower.LIMIT - 3;
        BuiltInTestChain chain = chain(huge, 2, (1L << 60) - 1);
        chain.succeed(
                BEN,
                QuorumCalls.open(
                        "ben/t",
                        rules(QuorumKind.SUPERMAJORITY, Weighting.STAKE, "alice/i", "bob/i", "anna/i", "ben/i")));
        long total = huge + 2 + (1L << 60);
        assertThat(view(chain).rules().electors().weight()).isEqualTo(total);

        assertThat(vote(chain, "alice/i", "x")).as("2^61 - 3 of 3 * 2^60 - 1").isEqualTo(Status.OPEN);
        assertThat(vote(chain, "ben/i", "y")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, "bob/i", "x")).as("2^61 - 1").isEqualTo(Status.OPEN);
        assertThat(vote(chain, "anna/i", "y")).isEqualTo(Status.NO_CONSENSUS);
    }

    @Test
    void aThousandMaximumWeightsAreRefusedWithoutOverflow() {
        BuiltInTestChain chain = chain(VotingPower.LIMIT - 2, 1, 1);
        List<String> ids = Stream.iterate(0, i -> i + 1)
                .limit(1_000)
                .map(i -> "alice/i" + i)
                .toList();
        chain.register(ids);
        assertThat(chain.fail(
                        BEN,
                        QuorumCalls.open(
                                "ben/t",
                                new DecisionRules(
                                        new Electorate.Listed(ids),
                                        QuorumKind.PLURALITY,
                                        Weighting.STAKE,
                                        BallotRule.withoutDeadline()))))
                .isEqualTo(FailureCode.SHARED_WEIGHT);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1, (1L << 60) + 1, Long.MAX_VALUE})
    void weightsInGenesisAreLimited(long weight) {
        assertThatIllegalArgumentException().isThrownBy(() -> new BuiltInTestChain(granting(weight)));
        assertThatIllegalArgumentException().isThrownBy(() -> new BuiltInTestChain(granting(1L << 60, 1)));
    }

    private static BuiltInSettings granting(long... weights) {
        return new BuiltInSettings(
                1,
                1,
                1,
                Duration.ZERO,
                Arrays.stream(weights)
                        .mapToObj(weight -> new BuiltInSettings.Weight(ANNA, weight))
                        .toList());
    }
}
