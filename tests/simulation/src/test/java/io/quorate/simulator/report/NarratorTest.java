package io.quorate.simulator.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.SampleSize;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.NodeRoles;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.report.RoundSummary.Suspect;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reports refer to nodes by their numbers, although a node's index in the validator set changes between epochs. */
@Tag("simulation")
@Tag("full")
class NarratorTest {
    private static final long ROUNDS = 80;

    /** A run lasts until evidence is on chain, which takes seconds. On a LAN that would be a thousand rounds. */
    private static final Conditions NETWORK = Conditions.healthy(Delays.parse("15..25ms"));

    private static Scenario scenario() {
        return new Scenario(
                5,
                Collections.nCopies(5, 1L),
                List.of(new ByzantineValidator(1, List.of(BehaviorKind.DOUBLE_NOTARIZE))),
                NETWORK,
                List.of(),
                new ChainSettings(250, 200, 3_000),
                ClientLoad.DEMO,
                ROUNDS);
    }

    @Test
    void votesAreAttributedCorrectlyAfterAValidatorIsJailed() {
        List<RoundSummary> summaries = new ArrayList<>();
        Narrator narrator = new Narrator(scenario(), ROUNDS, summaries::add);
        RunResult runResult = Simulation.run(scenario(), narrator);
        narrator.finish();

        assertThat(runResult.violation()).isEmpty();
        assertThat(runResult.punished()).containsExactly(1);
        List<RoundSummary> withoutJailed = summaries.stream()
                .filter(roundSummary -> roundSummary.result() instanceof RoundSummary.Result.Decided)
                .filter(roundSummary -> roundSummary.ballots().get(1).yes() == 0)
                .toList();
        for (int node : List.of(0, 2, 3, 4)) {
            assertThat(withoutJailed)
                    .as("rounds in which node %s voted", node)
                    .filteredOn(roundSummary -> roundSummary.ballots().get(node).yes() == 1)
                    .hasSizeGreaterThan(withoutJailed.size() / 2);
        }
        assertThat(narrator.suspects()).extracting(Suspect::node).containsOnly(1);
    }

    @Test
    void evidenceNamesTheNodeWithThatIndexInItsEpoch() {
        Narrator narrator = new Narrator(scenario(), ROUNDS, roundSummary -> {});
        narrator.begins(scenario(), new NodeRoles() {
            @Override
            public int nodeOf(int machine) {
                return machine;
            }

            @Override
            public OptionalInt nodeOf(Epoch epoch, ValidatorIndex index) {
                return epoch.number() == 1
                        ? OptionalInt.of(index.number())
                        : index.number() < 4 ? OptionalInt.of(index.number() + 1) : OptionalInt.empty();
            }
        });

        narrator.evidenceFound(0, 0, twoVotes(1, 2));
        narrator.evidenceFound(0, 0, twoVotes(2, 3));
        narrator.evidenceFound(0, 0, twoVotes(2, 4));

        assertThat(narrator.suspects()).extracting(Suspect::node).containsExactly(2, 4);
    }

    @Test
    void allVotesToSkipARoundAreCounted() {
        List<RoundSummary> skipped = LongStream.range(0, SampleSize.of(2))
                .boxed()
                .flatMap(seed -> summaries(seed).stream())
                .filter(roundSummary -> roundSummary.result() instanceof RoundSummary.Result.Skipped)
                .toList();
        assertThat(skipped).isNotEmpty().allSatisfy(roundSummary -> {
            int votes = ((RoundSummary.Result.Skipped) roundSummary.result()).votes();
            assertThat(votes).isGreaterThanOrEqualTo(5);
            assertThat(roundSummary.ballots())
                    .filteredOn(RoundSummary.Ballot::skip)
                    .hasSize(votes);
        });
    }

    /** The round summaries of seven validators. Two of them are Byzantine and make some views fail. */
    private static List<RoundSummary> summaries(long seed) {
        Scenario byzantine = new Scenario(
                seed,
                Collections.nCopies(7, 1L),
                List.of(
                        new ByzantineValidator(1, List.of(BehaviorKind.EQUIVOCATE)),
                        new ByzantineValidator(5, List.of(BehaviorKind.SILENT))),
                NETWORK,
                List.of(),
                new ChainSettings(250, 200, 3_000),
                ClientLoad.DEMO,
                20);
        List<RoundSummary> summaries = new ArrayList<>();
        Narrator narrator = new Narrator(byzantine, 20, summaries::add);
        var _ = Simulation.run(byzantine, narrator);
        narrator.finish();
        return summaries;
    }

    /** A block over the limits is first found invalid, and then becomes evidence. */
    @Test
    void aProvenOffenceIsNotReportedAsASuspicionToo() {
        Scenario byzantine = new Scenario(
                5,
                Collections.nCopies(4, 1L),
                List.of(new ByzantineValidator(1, List.of(BehaviorKind.OVER_LIMIT))),
                NETWORK,
                List.of(),
                new ChainSettings(250, 200, 3_000),
                ClientLoad.DEMO,
                12);
        Narrator narrator = new Narrator(byzantine, 12, roundSummary -> {});
        RunResult runResult = Simulation.run(byzantine, narrator);
        narrator.finish();

        assertThat(runResult.accused()).containsExactly(1);
        assertThat(narrator.suspects()).containsExactly(new Suspect(1, "invalid proposal", true));
    }

    private static Evidence twoVotes(long epoch, int index) {
        return Evidence.of(vote(epoch, index, 1), vote(epoch, index, 2)).orElseThrow();
    }

    private static Vote vote(long epoch, int index, int block) {
        VoteSubject subject = VoteSubject.notarize(
                Round.of(epoch, 7), new View(6), new BlockId(Sha256.hash(new byte[] {(byte) block})));
        return new Vote(subject, new ValidatorIndex(index), Signature.of(new byte[64]));
    }
}
