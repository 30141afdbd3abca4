package io.quorate.modules;

import static io.quorate.modules.LedgerTestChain.ANNA;
import static io.quorate.modules.LedgerTestChain.BEN;
import static io.quorate.modules.Poll.listed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.LedgerQueries.DecisionView;
import io.quorate.modules.LedgerQueries.Tally;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import io.quorate.modules.quorum.QuorumOperation.OpenDecision;
import io.quorate.modules.quorum.QuorumOperation.RegisterInstance;
import io.quorate.modules.quorum.QuorumResult;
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
    private static final PublicKey ALICE = LedgerTestChain.key("alice account");
    private static final PublicKey BOB = LedgerTestChain.key("bob account");
    private static final PublicKey NOBODY = LedgerTestChain.key("nobody");

    private static DecisionRules rules(QuorumKind quorum, Weighting weighting, String... ids) {
        return new DecisionRules(listed(ids), quorum, weighting, BallotRule.withoutDeadline());
    }

    private static LedgerTestChain chain(long alice, long bob, long granted) {
        LedgerTerms limits = new LedgerTerms(
                2_000,
                1_000,
                1_000,
                1 << 20,
                Duration.ZERO,
                List.of(new LedgerTerms.Weight(ANNA, granted), new LedgerTerms.Weight(BEN, 1)));
        LedgerTestChain chain = new LedgerTestChain(limits, alice, bob, 1);
        chain.succeed(ALICE, new RegisterInstance("alice"));
        chain.succeed(BOB, new RegisterInstance("bob"));
        chain.succeed(ANNA, new RegisterInstance("anna"));
        chain.succeed(BEN, new RegisterInstance("ben"));
        return chain;
    }

    private static Status vote(LedgerTestChain chain, PublicKey sender, String instance, String value) {
        return ((QuorumResult.Voted) chain.succeed(sender, new CastVote(instance, "t", value, Optional.empty())))
                .status();
    }

    private static DecisionView view(LedgerTestChain chain) {
        return chain.decision("t").orElseThrow();
    }

    @Test
    void theWeightIsTheStakeOrTheWeightFromGenesis() {
        LedgerTestChain chain = chain(30, 20, 7);
        chain.succeed(
                BEN,
                new OpenDecision("t", rules(QuorumKind.PLURALITY, Weighting.STAKE, "alice", "bob", "anna", "ben")));

        assertThat(view(chain).electors())
                .containsExactly(
                        new Elector("alice", 30),
                        new Elector("anna", 7),
                        new Elector("ben", 1),
                        new Elector("bob", 20));
        assertThat(view(chain).rules().electors().weight()).isEqualTo(58);
    }

    @Test
    void aGrantOfGenesisAlsoStandsInForAnEffectiveWeight() {
        LedgerTestChain chain = chain(30, 20, 7);
        chain.succeed(
                BEN,
                new OpenDecision("t", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "alice", "bob", "anna", "ben")));

        assertThat(view(chain).electors())
                .containsExactly(
                        new Elector("alice", 30),
                        new Elector("anna", 7),
                        new Elector("ben", 1),
                        new Elector("bob", 20));
    }

    @Test
    void theValueWithTheMostWeightWinsAPlurality() {
        LedgerTestChain chain = chain(30, 20, 7);
        chain.succeed(
                BEN,
                new OpenDecision("t", rules(QuorumKind.PLURALITY, Weighting.STAKE, "alice", "bob", "anna", "ben")));

        vote(chain, BEN, "ben", "x");
        vote(chain, ANNA, "anna", "x");
        assertThat(vote(chain, BOB, "bob", "y"))
                .as("the quorum counts instances")
                .isEqualTo(Status.DECIDED);
        assertThat(view(chain).result()).contains("y");
        assertThat(view(chain).tally()).containsExactly(new Tally("x", 8), new Tally("y", 20));
    }

    @Test
    void aSupermajorityCountsWeightNotInstances() {
        LedgerTestChain chain = chain(30, 20, 7);
        chain.succeed(
                BEN,
                new OpenDecision("t", rules(QuorumKind.SUPERMAJORITY, Weighting.STAKE, "alice", "bob", "anna", "ben")));

        assertThat(view(chain).rules().required()).isEqualTo(39);
        vote(chain, ALICE, "alice", "x");
        assertThat(vote(chain, ANNA, "anna", "x")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, BEN, "ben", "x")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, BOB, "bob", "x")).isEqualTo(Status.DECIDED);
    }

    @Test
    void oneHeavyVoteCanDecideOrBlockASupermajority() {
        LedgerTestChain chain = chain(40, 20, 1);
        chain.succeed(BEN, new OpenDecision("t", rules(QuorumKind.SUPERMAJORITY, Weighting.STAKE, "alice", "bob")));
        assertThat(vote(chain, ALICE, "alice", "x"))
                .as("40 of 60 is two thirds")
                .isEqualTo(Status.DECIDED);

        LedgerTestChain other = chain(39, 20, 1);
        other.succeed(BEN, new OpenDecision("t", rules(QuorumKind.SUPERMAJORITY, Weighting.STAKE, "alice", "bob")));
        assertThat(vote(other, ALICE, "alice", "x")).as("39 of 59 is not").isEqualTo(Status.OPEN);
        assertThat(vote(other, BOB, "bob", "y")).isEqualTo(Status.NO_CONSENSUS);
    }

    /** Of values that tie by weight, the one that reached that weight first. */
    @Test
    void tiesGoToTheValueThatReachedTheWeightFirst() {
        LedgerTestChain chain = chain(5, 2, 3);
        chain.succeed(
                BEN,
                new OpenDecision("t", rules(QuorumKind.PLURALITY, Weighting.STAKE, "alice", "bob", "anna", "ben")));

        vote(chain, ANNA, "anna", "y");
        vote(chain, ALICE, "alice", "x");
        assertThat(vote(chain, BOB, "bob", "y")).isEqualTo(Status.DECIDED);
        assertThat(view(chain).tally()).containsExactly(new Tally("y", 5), new Tally("x", 5));
        assertThat(view(chain).result()).contains("x");
    }

    @Test
    void aMajorityCountsWeightNotInstances() {
        LedgerTestChain chain = chain(28, 20, 7);
        chain.succeed(
                BEN, new OpenDecision("t", rules(QuorumKind.MAJORITY, Weighting.STAKE, "alice", "bob", "anna", "ben")));

        assertThat(vote(chain, ALICE, "alice", "x")).as("28 of 56 is only half").isEqualTo(Status.OPEN);
        assertThat(vote(chain, BOB, "bob", "y")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, ANNA, "anna", "y"))
                .as("three of four have voted")
                .isEqualTo(Status.OPEN);
        assertThat(vote(chain, BEN, "ben", "x")).isEqualTo(Status.DECIDED);
        assertThat(view(chain).result()).contains("x");
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKE", "EFFECTIVE"})
    void anElectorWithoutWeightIsListedWithWeightZero(Weighting weighting) {
        LedgerTestChain chain = chainWithWeightless();

        chain.succeed(BEN, new OpenDecision("t", rules(QuorumKind.MAJORITY, weighting, "alice", "n1", "n2")));

        assertThat(view(chain).electors())
                .as("two instances of one key share no weight if it has none")
                .containsExactly(new Elector("alice", 5), new Elector("n1", 0), new Elector("n2", 0));
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKE", "EFFECTIVE"})
    void aListWithoutAnyWeightIsRefused(Weighting weighting) {
        assertThat(chainWithWeightless()
                        .fail(BEN, new OpenDecision("t", rules(QuorumKind.MAJORITY, weighting, "n1", "n2"))))
                .isEqualTo(FailureCode.NO_WEIGHT);
    }

    @ParameterizedTest
    @EnumSource(names = {"PLURALITY", "MAJORITY", "SUPERMAJORITY"})
    void votesWithoutWeightAreRecordedButDecideNothing(QuorumKind quorum) {
        LedgerTestChain chain = chainWithWeightless();
        chain.succeed(BEN, new OpenDecision("t", rules(quorum, Weighting.STAKE, "alice", "n1", "n2", "n3")));

        for (String instance : List.of("n1", "n2", "n3")) {
            assertThat(vote(chain, NOBODY, instance, "x")).isEqualTo(Status.OPEN);
        }

        assertThat(vote(chain, ALICE, "alice", "y")).isEqualTo(Status.DECIDED);
        assertThat(view(chain).result()).contains("y");
        assertThat(view(chain).tally()).containsExactly(new Tally("x", 0), new Tally("y", 5));
    }

    @ParameterizedTest
    @EnumSource(names = {"PLURALITY", "MAJORITY", "SUPERMAJORITY"})
    void electorsWithoutWeightCannotBlockAResultByAbstaining(QuorumKind quorum) {
        LedgerTestChain chain = chainWithWeightless();
        chain.succeed(BEN, new OpenDecision("t", rules(quorum, Weighting.STAKE, "alice", "bob", "n1", "n2", "n3")));

        assertThat(vote(chain, BOB, "bob", "x")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, ALICE, "alice", "x")).isEqualTo(Status.DECIDED);
    }

    /** Alice weighs 5 and Bob 2. The instances n1, n2 and n3 have no weight. */
    private static LedgerTestChain chainWithWeightless() {
        LedgerTestChain chain = chain(5, 2, 3);
        List.of("n1", "n2", "n3").forEach(instance -> chain.succeed(NOBODY, new RegisterInstance(instance)));
        return chain;
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKE", "EFFECTIVE"})
    void aListThatCountsAStakeOrAGrantTwiceIsRefused(Weighting weighting) {
        LedgerTestChain chain = chain(5, 2, 3);
        chain.succeed(ALICE, new RegisterInstance("twin"));
        chain.succeed(ANNA, new RegisterInstance("double"));

        assertThat(chain.fail(
                        BEN, new OpenDecision("t", rules(QuorumKind.MAJORITY, weighting, "alice", "bob", "twin"))))
                .isEqualTo(FailureCode.SHARED_WEIGHT);
        assertThat(chain.fail(
                        BEN, new OpenDecision("t", rules(QuorumKind.MAJORITY, weighting, "anna", "bob", "double"))))
                .isEqualTo(FailureCode.SHARED_WEIGHT);
    }

    // ---- when weights are read

    @Test
    void weightsAreReadWhenTheDecisionOpens() {
        StakingChain chain = StakingChain.of(1_000, 1_000, 1_000, 1_000);
        for (String name : List.of("a", "b", "c", "d")) {
            chain.succeed(name, new RegisterInstance("i" + name));
        }
        chain.succeed("a", new OpenDecision("before", rules(QuorumKind.PLURALITY, Weighting.STAKE, "ia", "id")));
        chain.succeed("a", new OpenDecision("ready", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "ia", "id")));

        chain.accuse(chain.equivocation("d", new Epoch(1), 7));
        chain.succeed("a", new OpenDecision("after", rules(QuorumKind.PLURALITY, Weighting.STAKE, "ia", "id")));
        chain.succeed("a", new OpenDecision("jailed", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "ia", "id")));

        assertThat(weights(chain, "before")).containsExactly(1_000L, 1_000L);
        assertThat(weights(chain, "ready")).containsExactly(1_000L, 1_000L);
        assertThat(weights(chain, "after")).as("a twentieth was slashed").containsExactly(1_000L, 950L);
        assertThat(weights(chain, "jailed"))
                .as("a jailed validator has no weight")
                .containsExactly(1_000L, 0L);
    }

    @Test
    void theEffectiveWeightIsStakeTimesReputationTimesAge() {
        StakingChain chain = StakingChain.of(Staking.DEFAULT, 1_000, 1_000);
        chain.succeed("a", new RegisterInstance("ia"));
        chain.succeed("b", new RegisterInstance("ib"));
        for (int epoch = 0; epoch < 3; epoch++) {
            chain.blocksBy("a", 20);
            chain.endEpoch();
        }
        chain.succeed("a", new OpenDecision("t", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "ia", "ib")));

        assertThat(chain.accountOf("b").score().reputation())
                .as("b made no blocks")
                .isLessThan(10_000);
        assertThat(weights(chain, "t"))
                .containsExactlyElementsOf(Stream.of("a", "b")
                        .map(name -> chain.accountOf(name).score().weight(new VotingPower(1_000), Staking.DEFAULT))
                        .toList())
                .isNotEqualTo(List.of(1_000L, 1_000L));
    }

    @Test
    void theEffectiveWeightIsConstantWithinAnEpoch() {
        StakingChain chain = StakingChain.of(1_000, 1_000, 1_000, 1_000);
        chain.succeed("a", new RegisterInstance("ia"));
        chain.approve(chain.propose(StakingChain.setStake("a", 1_500)), "a", "b", "c");
        chain.succeed("a", new OpenDecision("stake", rules(QuorumKind.MAJORITY, Weighting.STAKE, "ia")));
        chain.succeed("a", new OpenDecision("now", rules(QuorumKind.MAJORITY, Weighting.EFFECTIVE, "ia")));
        chain.succeed("a", StakingChain.rotation("a", StakingChain.votes("a"), StakingChain.votes("a2")));
        chain.succeed("a", new OpenDecision("rotating", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "ia")));

        assertThat(weights(chain, "stake")).containsExactly(1_500L);
        assertThat(weights(chain, "now")).containsExactly(1_000L);
        assertThat(weights(chain, "rotating")).containsExactly(1_000L);
        chain.endEpoch();
        chain.succeed("a", new OpenDecision("later", rules(QuorumKind.PLURALITY, Weighting.EFFECTIVE, "ia")));
        long weight = chain.set(chain.epoch())
                .get(chain.set(chain.epoch())
                        .indexOf(StakingChain.votes("a2").publicKey())
                        .orElseThrow())
                .leaderWeight();
        assertThat(weights(chain, "later")).containsExactly(weight);
    }

    private static List<Long> weights(StakingChain chain, String topic) {
        return new LedgerQueries(chain.queries().state())
                .decision(topic, chain.time()).orElseThrow().electors().stream()
                        .map(Elector::weight)
                        .toList();
    }

    // ---- extreme weights

    @Test
    void theLargestAndTheSmallestWeightsAddUpExactly() {
        long huge = VotingPower.LIMIT - 3;
        LedgerTestChain chain = chain(huge, 2, (1L << 60) - 1);
        chain.succeed(
                BEN,
                new OpenDecision("t", rules(QuorumKind.SUPERMAJORITY, Weighting.STAKE, "alice", "bob", "anna", "ben")));
        long total = huge + 2 + (1L << 60);
        assertThat(view(chain).rules().electors().weight()).isEqualTo(total);

        assertThat(vote(chain, ALICE, "alice", "x"))
                .as("2^61 - 3 of 3 * 2^60 - 1")
                .isEqualTo(Status.OPEN);
        assertThat(vote(chain, BEN, "ben", "y")).isEqualTo(Status.OPEN);
        assertThat(vote(chain, BOB, "bob", "x")).as("2^61 - 1").isEqualTo(Status.OPEN);
        assertThat(vote(chain, ANNA, "anna", "y")).isEqualTo(Status.NO_CONSENSUS);
    }

    @Test
    void aThousandMaximumWeightsAreRefusedWithoutOverflow() {
        LedgerTestChain chain = chain(VotingPower.LIMIT - 2, 1, 1);
        List<String> ids =
                Stream.iterate(0, i -> i + 1).limit(1_000).map(i -> "i" + i).toList();
        for (int from = 0; from < 1_000; from += 250) {
            chain.succeed(
                    ALICE,
                    ids.subList(from, from + 250).stream()
                            .map(RegisterInstance::new)
                            .toArray(Operation[]::new));
        }
        assertThat(chain.fail(
                        BEN,
                        new OpenDecision(
                                "t",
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
        assertThatIllegalArgumentException().isThrownBy(() -> new LedgerTestChain(granting(weight)));
        assertThatIllegalArgumentException().isThrownBy(() -> new LedgerTestChain(granting(1L << 60, 1)));
    }

    private static LedgerTerms granting(long... weights) {
        return new LedgerTerms(
                1,
                1,
                1,
                1,
                Duration.ZERO,
                Arrays.stream(weights)
                        .mapToObj(weight -> new LedgerTerms.Weight(ANNA, weight))
                        .toList());
    }
}
