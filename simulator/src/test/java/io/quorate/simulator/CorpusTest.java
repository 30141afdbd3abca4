package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every invariant holds for every seed of the fixed corpus. A seed that once failed stays in the corpus. Each build runs
 * these seeds and a quarter of the others; {@code -Dcorpus=all} runs all.
 */
class CorpusTest {

    private static final long VIEWS = 60;
    private static final int RANGE = 60;
    private static final long ADDED_FAULTS = 500_000;
    private static final int ADDED_FAULTS_RANGE = 15;

    /** First seed whose nodes may also be killed while they restart. */
    private static final long KILLED_AGAIN = 600_000;

    /** First seed whose nodes handle all waiting messages in one step. */
    private static final long BUSY = 700_000;

    private static final int BUSY_RANGE = 10;

    /** First seed whose Byzantine validators send different votes to two halves of the network. */
    private static final long SPLIT = 900_000;

    private static final int SPLIT_RANGE = 15;

    /**
     * First seed whose operators lose disks, start from old copies and move validators, while connections come late.
     */
    private static final long LOST_DISKS = 1_000_000;

    private static final int LOST_DISKS_RANGE = 15;

    /** First seed whose validators stand behind sentries, and listen before their first vote. */
    private static final long SENTRIES = 2_000_000_000;

    private static final int SENTRIES_RANGE = 24;

    /** First seed whose nodes may write checkpoints of their state. */
    private static final long CHECKPOINTS = 300_000_000_000L;

    private static final int SEEDS_OF_A_KIND = 20;

    /** Seeds that once revealed a bug in the protocol or in the simulator. */
    private static final List<Long> REMEMBERED = List.of(
            165L,
            1_001L,
            100_595L,
            100_749L,
            100_808L,
            300_290L,
            500_000L,
            500_011L,
            500_570L,
            506_307L,
            507_477L,
            602_887L,
            603_015L,
            604_035L,
            606_143L,
            606_788L,
            830_897L,
            842_977L,
            857_644L,
            5_001_129L,
            179_830_548_494L,
            179_832_859_501L,
            1_001_000_000_201L,
            1_001_000_001_022L,
            1_001_000_001_029L,
            1_001_000_001_325L,
            1_001_000_001_351L,
            1_001_000_010_117L);

    /** The number of views in the soak. Another number would make another scenario of the same seed. */
    private static final long SOAK_VIEWS = 100;

    @Test
    void everyInvariantHoldsForSmallScenarios() {
        List<String> failures = new ArrayList<>();
        Corpus.small()
                .filter(Corpus::isChosen)
                .map(Corpus::seed)
                .forEach(seed -> run(seed, Corpus.SMALL_VIEWS, failures));
        assertThat(failures).isEmpty();
    }

    @Test
    @Tag("full")
    void everyInvariantHoldsForLargerScenarios() {
        List<String> failures = new ArrayList<>();
        LongStream.range(0, RANGE).filter(Corpus::isChosen).forEach(seed -> run(seed, VIEWS, failures));
        assertThat(failures).isEmpty();
    }

    @Test
    void everyInvariantHoldsForSeedsThatOnceFailed() {
        List<String> failures = new ArrayList<>();
        REMEMBERED.forEach(seed -> run(seed, SOAK_VIEWS, failures));
        assertThat(failures).isEmpty();
    }

    /** In this run a node that restarted while it was no validator becomes one again after the network healed. */
    @Test
    void aViewMayBeGivenUpWhileItsLeaderDoesNotSignYet() {
        List<String> failures = new ArrayList<>();
        run(1_001_000_001_173L, 40, failures);
        assertThat(failures).isEmpty();
    }

    @Test
    void everyInvariantHoldsForSeedsWithLaterAddedFaults() {
        List<String> failures = new ArrayList<>();
        LongStream.of(ADDED_FAULTS, KILLED_AGAIN)
                .flatMap(first ->
                        LongStream.range(first, first + ADDED_FAULTS_RANGE).filter(Corpus::isChosen))
                .forEach(seed -> {
                    run(Corpus.seed(seed), Corpus.SMALL_VIEWS, failures);
                    run(seed, VIEWS, failures);
                });
        assertThat(failures).isEmpty();
    }

    @Test
    void everyInvariantHoldsForNodesThatHandleManyMessagesInOneStep() {
        List<String> failures = new ArrayList<>();
        LongStream.range(BUSY, BUSY + BUSY_RANGE)
                .filter(Corpus::isChosen)
                .forEach(seed -> run(seed, SOAK_VIEWS, failures));
        assertThat(failures).isEmpty();
    }

    @Test
    void everyInvariantHoldsForValidatorsThatSplitTheirVotes() {
        List<String> failures = new ArrayList<>();
        LongStream.range(SPLIT, SPLIT + SPLIT_RANGE)
                .filter(Corpus::isChosen)
                .forEach(seed -> run(Corpus.seed(seed), Corpus.SMALL_VIEWS, failures));
        assertThat(failures).isEmpty();
    }

    @Test
    void everyInvariantHoldsForLostAndOutdatedDisks() {
        List<String> failures = new ArrayList<>();
        LongStream.range(LOST_DISKS, LOST_DISKS + LOST_DISKS_RANGE)
                .filter(Corpus::isChosen)
                .forEach(seed -> run(Corpus.seed(seed), Corpus.SMALL_VIEWS, failures));
        assertThat(failures).isEmpty();
    }

    @Test
    void everyInvariantHoldsBehindSentriesAndWithTheDoppelgangerCheck() {
        List<String> failures = new ArrayList<>();
        LongStream.range(SENTRIES, SENTRIES + SENTRIES_RANGE)
                .filter(Corpus::isChosen)
                .forEach(seed -> run(Corpus.seed(seed), Corpus.SMALL_VIEWS, failures));
        assertThat(failures).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {Fault.Checkpoints.class, Fault.CheckpointRot.class})
    void everyInvariantHoldsWithCheckpoints(Class<?> kind) {
        List<Long> seeds = LongStream.range(CHECKPOINTS, CHECKPOINTS + 1_000)
                .mapToObj(Corpus::seed)
                .filter(seed ->
                        RandomMix.of(seed, Corpus.SMALL_VIEWS).faults().stream().anyMatch(kind::isInstance))
                .limit(SEEDS_OF_A_KIND)
                .toList();
        assertThat(seeds).hasSize(SEEDS_OF_A_KIND);
        List<String> failures = new ArrayList<>();
        IntStream.range(0, SEEDS_OF_A_KIND)
                .filter(Corpus::isChosen)
                .forEach(index -> run(seeds.get(index), Corpus.SMALL_VIEWS, failures));
        assertThat(failures).isEmpty();
    }

    private static void run(long seed, long views, List<String> failures) {
        Scenario scenario = RandomMix.of(seed, views);
        RunResult runResult = Simulation.run(scenario);
        runResult
                .violation()
                .ifPresent(violation -> failures.add("quorate simulate --mix --rounds " + views + " --seed " + seed
                        + "   " + violation.invariant() + ": " + violation.getMessage()));
        assertThat(runResult.isGood() && runResult.height() < runResult.heightAtHeal() + 20)
                .as("seed %s ends without 20 more finalizations", seed)
                .isFalse();
    }
}
