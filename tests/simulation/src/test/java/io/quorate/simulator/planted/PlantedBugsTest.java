package io.quorate.simulator.planted;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.simulation.ApprovalsSimulation;
import io.quorate.apps.approvals.simulation.ArtifactCheck;
import io.quorate.apps.decisions.simulation.VoteCountCheck;
import io.quorate.apps.log.simulation.LogHistoryCheck;
import io.quorate.apps.log.simulation.LogSimulation;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.types.Message;
import io.quorate.simulator.LinkAttacksTest;
import io.quorate.simulator.ProgramSimulation;
import io.quorate.simulator.SampleSize;
import io.quorate.simulator.StandInsTest;
import io.quorate.simulator.StoredScenarios;
import io.quorate.simulator.WithheldParentsTest;
import io.quorate.simulator.check.CheckedProperty;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each planted bug breaks the expected invariant in a scenario that passes without the bug. */
@Tag("planted")
@Tag("nightly-searches")
class PlantedBugsTest {
    /** Any change of the protocol shifts the timing of a run, so a scenario is tried with this many seeds. */
    private static final int TIMINGS = 200;

    /** The invariant that each bug breaks first, and the number of a stored scenario that shows it. */
    private static final Map<Plantable, Catch> KNOWN = Map.ofEntries(
            entry(PlantedBug.QUORUM_OFF_BY_ONE, new Catch(Invariant.QUORUM, 0)),
            entry(PlantedBug.QUORUM_BY_COUNT, new Catch(Invariant.QUORUM, 1)),
            entry(PlantedBug.NO_SYNC, new Catch(Invariant.PERSIST_BEFORE_SEND, 0)),
            entry(PlantedBug.JOURNAL_BATCH_NOT_FORCED, new Catch(Invariant.PERSIST_BEFORE_SEND, 0)),
            entry(PlantedBug.JOURNAL_REPLACEMENT_NOT_FORCED, new Catch(Invariant.DURABILITY, 0)),
            entry(PlantedBug.JOURNAL_RENAME_NOT_SYNCED, new Catch(Invariant.PERSIST_BEFORE_SEND, 0)),
            entry(PlantedBug.SENT_BEFORE_SYNC, new Catch(Invariant.PERSIST_BEFORE_SEND, 0)),
            entry(PlantedBug.ANSWERED_BEFORE_SYNC, new Catch(Invariant.DURABILITY, 0)),
            entry(PlantedBug.VOTES_FORGOTTEN, new Catch(Invariant.RETRANSMISSION, 1)),
            entry(PlantedBug.CERTIFICATES_FORGOTTEN, new Catch(Invariant.DURABILITY, 20)),
            entry(PlantedBug.BLOCKS_FORGOTTEN, new Catch(Invariant.DURABILITY, 20)),
            entry(PlantedBug.NOTARIZES_TWICE, new Catch(Invariant.H1_ONE_NOTARIZE, 4)),
            entry(PlantedBug.NOTARIZES_AFTER_NULLIFY, new Catch(Invariant.HONEST_SIGNING, 0, 17)),
            entry(PlantedBug.FINALIZES_AFTER_NULLIFY, new Catch(Invariant.H3_NULLIFY_OR_FINALIZE, 8)),
            entry(PlantedBug.NULLIFY_CHECKED_ONLY_BY_SAFETY_RULES, new Catch(Invariant.HONEST_SIGNING, 8)),
            entry(PlantedBug.NULLIFICATIONS_FORGOTTEN, new Catch(Invariant.H4_JUSTIFIED_PARENT, 6)),
            entry(PlantedBug.CERTIFICATES_WITHOUT_POWER, new Catch(Invariant.QUORUM, 37)),
            entry(PlantedBug.CERTIFICATES_WITHOUT_SIGNATURES, new Catch(Invariant.HONEST_ACCUSED, 7)),
            entry(PlantedBug.VOTES_WITHOUT_SIGNATURES, new Catch(Invariant.HONEST_ACCUSED, 0)),
            entry(PlantedBug.CERTIFICATES_OF_OTHER_EPOCHS, new Catch(Invariant.HONEST_SIGNING, 3)),
            entry(PlantedBug.RESULTS_UNCHECKED, new Catch(Invariant.EQUAL_STATES, 3)),
            entry(PlantedBug.VOTES_WITHOUT_EXECUTION, new Catch(Invariant.RUNNING, 3)),
            entry(PlantedBug.CERTIFICATES_NOT_KEPT, new Catch(Invariant.DURABLE_PREREQUISITES, 0)),
            entry(PlantedBug.BLOCKS_NOT_KEPT, new Catch(Invariant.DURABLE_PREREQUISITES, 0)),
            entry(PlantedBug.JOURNAL_CUT_TOO_EARLY, new Catch(Invariant.DURABILITY, 9)),
            entry(PlantedBug.EXECUTES_AGAIN, new Catch(Invariant.VALIDITY, 1)),
            entry(PlantedBug.BODY_UNCHECKED, new Catch(Invariant.HONEST_PROPOSAL, 12)),
            entry(PlantedBug.PROPOSES_ON_THE_LAST_BLOCK, new Catch(Invariant.H6_NO_CHILD_OF_LAST_BLOCK, 6)),
            entry(PlantedBug.LAST_BLOCK_HAS_CHILDREN, new Catch(Invariant.H6_NO_CHILD_OF_LAST_BLOCK, 8)),
            entry(PlantedBug.VIEWS_GO_BACK, new Catch(Invariant.MONOTONICITY, 0)),
            entry(PlantedBug.CLAIMS_IGNORED, new Catch(Invariant.PROPAGATION, 2, 5)),
            entry(PlantedBug.FETCH_OFF, new Catch(Invariant.PROPAGATION, 5)),
            entry(PlantedBug.NO_FINALITY_DURING_RECOVERY, new Catch(Invariant.DURABILITY, 287)),
            entry(PlantedBug.VOTES_NOT_SENT_AGAIN, new Catch(Invariant.RETRANSMISSION, 1)),
            entry(PlantedBug.CONTRADICTIONS_OVERLOOKED, new Catch(Invariant.EVIDENCE_SPREADS, 1)),
            entry(PlantedBug.EVIDENCE_NOT_KEPT, new Catch(Invariant.EVIDENCE_SPREADS, 1)),
            entry(PlantedBug.EVIDENCE_NOT_GOSSIPED, new Catch(Invariant.EVIDENCE_SPREADS, 1)),
            entry(PlantedBug.EVIDENCE_NOT_SUBMITTED, new Catch(Invariant.PUNISHED, 1)),
            entry(PlantedBug.PENALTIES_NOT_RECORDED, new Catch(Invariant.PUNISHED, 1)),
            entry(PlantedBug.PUNISHED_AND_NOT_JAILED, new Catch(Invariant.PUNISHED, 1)),
            entry(PlantedBug.PUNISHED_AGAIN, new Catch(Invariant.PUNISHED_ONCE, 1)),
            entry(PlantedBug.ANOTHER_PUNISHED, new Catch(Invariant.OWNERSHIP, 1)),
            entry(PlantedBug.COMPARES_NOTHING, new Catch(Invariant.LINEARIZABLE, 0)),
            entry(ApplicationBug.VOTES_COUNT_AGAIN, new Catch(VoteCountCheck.Property.DECISIONS, 0)));

    /** Bugs with scenarios of their own below. */
    private static final Set<Plantable> DESIGNED = Set.of(
            PlantedBug.SIGNER_TRUSTS_ITS_NODE,
            PlantedBug.SIGNER_FORGETS,
            PlantedBug.SEARCH_OFF,
            PlantedBug.SEARCH_SILENCED,
            PlantedBug.BACKOFF_FALLS_AT_EACH_FINAL_BLOCK,
            PlantedBug.NO_FALLBACK,
            PlantedBug.BLOCKS_NOT_CREDITED,
            PlantedBug.ANSWERS_DROPPED,
            PlantedBug.REBROADCAST_OFF,
            PlantedBug.UNWANTED_BLOCKS_VERIFIED,
            PlantedBug.NO_EARLY_START,
            PlantedBug.TIMERS_DO_NOT_GROW,
            PlantedBug.WEIGHT_COLLAPSES,
            PlantedBug.STALE_TIMERS,
            PlantedBug.LIVE_LEADERS_SKIPPED,
            PlantedBug.SIGNER_ANSWERS_BEFORE_SYNC,
            PlantedBug.FINALIZES_TWICE,
            PlantedBug.FINALIZES_WITHOUT_NOTARIZATION,
            PlantedBug.PARENT_UNCHECKED,
            PlantedBug.OWNER_UNCHECKED,
            PlantedBug.JUDGED_BY_LATER_LIMITS,
            PlantedBug.BALANCES_UNCHECKED,
            PlantedBug.SIZE_NOT_CHARGED,
            ApplicationBug.ARTIFACT_NOT_RECORDED,
            ApplicationBug.EARLIER_ATTEMPTS_STAY_OPEN,
            ApplicationBug.APPENDS_AGAIN,
            ApplicationBug.EVERY_APPEND_WINS,
            ApplicationBug.APPENDS_NOT_CHARGED,
            ApplicationBug.TRIMMED_ENTRIES_STAY,
            PlantedBug.MEMPOOL_WITHOUT_LIMIT,
            PlantedBug.CHECKPOINT_AHEAD_OF_BLOCKS,
            PlantedBug.LOG_CUT_WITHOUT_CHECKPOINT,
            PlantedBug.TREE_NOT_RECOVERED,
            PlantedBug.PRUNES_PAST_SNAPSHOTS,
            PlantedBug.SIGNS_WITHOUT_ASKING,
            PlantedBug.REPORTED_VOTES_IGNORED,
            PlantedBug.REPORTED_VOTES_NOT_JOURNALED);

    /** The scenarios that have passed without a bug. Many bugs share one, and it needs only one such run. */
    private static final Set<Scenario> SOUND = new LinkedHashSet<>();

    /** @param firstTiming where the search begins, if the earlier timings take long and reveal nothing */
    private record Catch(CheckedProperty by, int scenario, int firstTiming) {
        Catch(CheckedProperty by, int scenario) {
            this(by, scenario, 0);
        }
    }

    static Stream<Plantable> bugsWithStoredScenarios() {
        return Plantable.all().filter(bug -> !DESIGNED.contains(bug));
    }

    @ParameterizedTest
    @MethodSource("bugsWithStoredScenarios")
    void everyPlantedBugIsCaught(Plantable bug) {
        Catch known = Objects.requireNonNull(KNOWN.get(bug), bug.toString());
        Scenario stored = StoredScenarios.read("planted/" + known.scenario());
        assertCaught(bug, known.by(), stored.withSeed(stored.seed() + known.firstTiming()));
    }

    /** Some bugs need thousands of scenarios. */
    static Stream<Plantable> sampleOfBugs() {
        return bugsWithStoredScenarios().limit(SampleSize.of(2));
    }

    /** Tests the generator: a soak would find each of these bugs. */
    @ParameterizedTest
    @MethodSource("sampleOfBugs")
    void randomScenariosRevealEveryPlantedBug(Plantable bug) {
        assertCaughtByOneOf(
                bug, any -> true, LongStream.range(0, 5_000).mapToObj(seed -> ProgramSimulation.mix(seed, 24)));
    }

    @ParameterizedTest
    @CsvSource({
        "SIGNER_TRUSTS_ITS_NODE,H1_ONE_NOTARIZE",
        "SIGNER_FORGETS,H1_ONE_NOTARIZE",
        "SIGNER_ANSWERS_BEFORE_SYNC,PERSIST_BEFORE_SEND"
    })
    void aHostileNodeRevealsAFaultySigner(PlantedBug bug, Invariant by) {
        assertCaught(
                bug,
                by,
                new Scenario(
                        1,
                        List.of(1L, 1L, 1L, 1L),
                        List.of(new ByzantineValidator(3, List.of(BehaviorKind.WITHHOLD))),
                        Conditions.healthy(Delays.LAN),
                        List.of(new Fault.HostileNode(200, 3, false)),
                        new ChainSettings(100, 100, 3_000),
                        new ClientLoad(false, 0),
                        20));
    }

    /**
     * The scenarios are made for these bugs, so that a few seeds are enough. No other invariant may report the bug
     * first. See proof.md, How the code is checked.
     */
    @ParameterizedTest
    @CsvSource({
        "H1_ONE_NOTARIZE,           NOTARIZES_TWICE,                EQUIVOCATE_TO_ONE, 1..150ms, 100000",
        "H2_ONE_FINALIZE,           FINALIZES_TWICE,                ,                  1..5ms,   100000",
        "H3_NULLIFY_OR_FINALIZE,    FINALIZES_AFTER_NULLIFY,        ,                  1..300ms, 100000",
        "H4_JUSTIFIED_PARENT,       NULLIFICATIONS_FORGOTTEN,       STALE_PARENT,      1..40ms,  100000",
        "H4_JUSTIFIED_PARENT,       PARENT_UNCHECKED,               STALE_PARENT,      1..40ms,  100000",
        "H5_FINALIZE_NOTARIZED,     FINALIZES_WITHOUT_NOTARIZATION, ,                  1..5ms,   100000",
        "H6_NO_CHILD_OF_LAST_BLOCK, LAST_BLOCK_HAS_CHILDREN,        ,                  1..40ms,  1000"
    })
    void eachHypothesisOfTheProofCatchesItsBug(
            Invariant hypothesis, PlantedBug bug, @Nullable BehaviorKind byzantine, String delays, long epochMillis) {
        Scenario scenario = new Scenario(
                1,
                Collections.nCopies(4, 1L),
                byzantine == null ? List.of() : List.of(new ByzantineValidator(1, List.of(byzantine))),
                Conditions.healthy(Delays.parse(delays)),
                List.of(),
                new ChainSettings(100, 60, epochMillis),
                new ClientLoad(false, 40),
                60);
        Predicate<CheckedProperty> onlyThisOne = first -> {
            assertThat(first).isEqualTo(hypothesis);
            return true;
        };
        assertCaughtByOneOf(bug, onlyThisOne, LongStream.rangeClosed(1, 20).mapToObj(scenario::withSeed));
    }

    @ParameterizedTest
    @CsvSource({
        "UNWANTED_BLOCKS_VERIFIED,          CHEAP_CHECKS_FIRST,  false-heights-1.plan",
        "NO_EARLY_START,                    TIMELY_FINALITY,     stalling-leader-1.plan",
        "BACKOFF_FALLS_AT_EACH_FINAL_BLOCK, TIMELY_FINALITY,     slow-disk-1.plan",
        "BACKOFF_FALLS_AT_EACH_FINAL_BLOCK, TIMELY_FINALITY,     slow-fetch-1.plan",
        "WEIGHT_COLLAPSES,                  SEAT,                no-faults-629236425.plan",
        "TIMERS_DO_NOT_GROW,                TIMELY_FINALITY,     slow-disk-1.plan",
        "STALE_TIMERS,                      NO_SPURIOUS_TIMEOUT, no-faults-under-load-1.plan",
        "LIVE_LEADERS_SKIPPED,              NO_SPURIOUS_TIMEOUT, no-faults-629236425.plan"
    })
    void aStoredPlanRevealsAFaultOfLiveness(PlantedBug bug, Invariant by, String plan) {
        assertCaught(bug, by, StoredScenarios.plan(plan));
    }

    @Test
    void aLossOfReputationWithoutALostViewIsCaught() {
        assertCaught(PlantedBug.BLOCKS_NOT_CREDITED, Invariant.REPUTATION, LinkAttacksTest.OUTWAIT);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aHostileResolverRevealsThatProgressDependsOnTheResolver(boolean erratic) {
        assertCaught(
                PlantedBug.SEARCH_OFF,
                Invariant.LIVENESS,
                new Scenario(
                        1,
                        Collections.nCopies(4, 1L),
                        List.of(new ByzantineValidator(0, List.of(BehaviorKind.DESERT))),
                        Conditions.healthy(Delays.LAN),
                        List.of(new Fault.StandIns(List.of(Heuristic.RESOLVER), erratic)),
                        // With a shorter Delta, the halted chain reaches the limit of messages first.
                        // The withheld block must end an epoch, so that its victim cannot go on without it.
                        new ChainSettings(2_000, 1_000, 1_000),
                        new ClientLoad(false, 0),
                        10));
    }

    @Test
    void decoysRevealASearchThatCanBeSilenced() {
        assertCaught(
                PlantedBug.SEARCH_SILENCED, Invariant.PROPAGATION, WithheldParentsTest.scenario(BehaviorKind.DECOY));
    }

    @Test
    void aHostileStandInRevealsThatAHeuristicCanStopAllWrites() {
        assertCaught(
                PlantedBug.NO_FALLBACK,
                Invariant.TIMELY_FINALITY,
                StandInsTest.scenario(List.of(Heuristic.SILENT_LEADERS), false));
    }

    @Test
    void aLeaderThatOutwaitsTheSearchRevealsLostRequests() {
        assertCaught(PlantedBug.ANSWERS_DROPPED, Invariant.ANSWERED, LinkAttacksTest.OUTWAIT);
    }

    /** Searches replace lost votes, so only a partition keeps a view from ending for long enough. */
    @Test
    void aMissingRebroadcastIsCaught() {
        assertCaught(
                PlantedBug.REBROADCAST_OFF,
                Invariant.RETRANSMISSION,
                scenario(Collections.nCopies(4, 1L), new Fault.Partition(500, 15_000, List.of(0, 0, 1, 1), false)));
    }

    /** The Byzantine member is otherwise harmless, and so stays in the set. */
    @ParameterizedTest
    @CsvSource({"OWNER_UNCHECKED", "JUDGED_BY_LATER_LIMITS"})
    void aMemberThatHarmsAnotherIsCaught(PlantedBug bug) {
        assertCaught(
                bug,
                Invariant.OWNERSHIP,
                new Scenario(
                        1,
                        Collections.nCopies(4, 100L),
                        List.of(new ByzantineValidator(1, List.of(BehaviorKind.HALF))),
                        Conditions.healthy(Delays.LAN),
                        List.of(new Fault.Governance(
                                0, new Motion.SetParameter(Motion.Parameter.MAX_BLOCK_TRANSACTIONS, Motion.End.LOWER))),
                        new ChainSettings(100, 200, 1_500),
                        new ClientLoad(false, 2),
                        10));
    }

    @ParameterizedTest
    @CsvSource({"BALANCES_UNCHECKED", "SIZE_NOT_CHARGED"})
    void aMemberThatExceedsItsStorageBudgetIsCaught(PlantedBug bug) {
        assertCaught(
                bug,
                Invariant.STORAGE_BUDGET,
                new Scenario(
                        1,
                        Collections.nCopies(4, 100L),
                        List.of(),
                        Conditions.healthy(Delays.LAN),
                        List.of(new Fault.Governance(0, new Motion.ExhaustBudget(1, 10_000, 5_000))),
                        new ChainSettings(100, 200, 1_500),
                        new ClientLoad(false, 2),
                        10));
    }

    @ParameterizedTest
    @CsvSource({"ARTIFACT_NOT_RECORDED, 1", "EARLIER_ATTEMPTS_STAY_OPEN, 28"})
    void aSecondArtifactUnderOneNameIsCaught(ApplicationBug bug, long firstSeed) {
        assertCaught(
                bug,
                ArtifactCheck.Property.ONE_ARTIFACT,
                scenario(Collections.nCopies(4, 1L), new ApprovalsSimulation.Approvals(0, 30))
                        .withSeed(firstSeed));
    }

    @ParameterizedTest
    @CsvSource({
        "APPENDS_AGAIN, LOG_HISTORY",
        "EVERY_APPEND_WINS, LOG_HISTORY",
        "APPENDS_NOT_CHARGED, LOG_STATE",
        "TRIMMED_ENTRIES_STAY, LOG_STATE"
    })
    void aFaultyLogIsCaught(ApplicationBug bug, LogHistoryCheck.Property by) {
        assertCaught(bug, by, scenario(Collections.nCopies(4, 1L), new LogSimulation.Logs(0, 20)));
    }

    /** Snapshots that are further apart than the kept blocks reach, as on a fast chain. */
    @Test
    void pruningPastASnapshotIsCaught() {
        assertCaught(
                PlantedBug.PRUNES_PAST_SNAPSHOTS,
                Invariant.DURABILITY,
                new Scenario(
                        1,
                        Collections.nCopies(4, 1L),
                        List.of(),
                        Conditions.healthy(Delays.LAN),
                        List.of(new Fault.Pruning(0, 6, 20, List.of(), false), new Fault.SnapshotJoin(1_000, 3, 10)),
                        new ChainSettings(100, 50, 100_000),
                        new ClientLoad(false, 5),
                        60));
    }

    /** More transactions at once than a mempool holds, sent to a node that can't finalize them. */
    @Test
    void aMempoolWithoutLimitIsCaught() {
        assertCaught(
                PlantedBug.MEMPOOL_WITHOUT_LIMIT,
                Invariant.BOUNDED,
                new Scenario(
                        1,
                        Collections.nCopies(4, 1L),
                        List.of(),
                        Conditions.healthy(Delays.parse("5..15ms")),
                        List.of(
                                new Fault.Partition(100, 3_000, List.of(0, 0, 1, 1), false),
                                new Fault.Burst(200, 0, 6_000)),
                        new ChainSettings(250, 1_000, 100_000),
                        new ClientLoad(false, 5),
                        10));
    }

    /**
     * One of four validators is unreachable, so nothing becomes final without the one that repeatedly loses its disk.
     */
    @ParameterizedTest
    @CsvSource({
        "SIGNS_WITHOUT_ASKING, HONEST_SIGNING",
        "REPORTED_VOTES_IGNORED, HONEST_SIGNING",
        "REPORTED_VOTES_NOT_JOURNALED, PERSIST_BEFORE_SEND"
    })
    void forgottenVotesAreCaughtWhenADiskIsLost(PlantedBug bug, Invariant by) {
        // The loss must hit a view in which the validator has voted, which depends on the order of leaders.
        assertCaughtByOneOf(
                bug,
                by::equals,
                LongStream.range(0, TIMINGS)
                        .mapToObj(timing -> scenario(
                                        Collections.nCopies(4, 1L),
                                        new Fault.LateLink(200, 20_000, 3),
                                        new Fault.DiskLost(705 + 7 * timing, 0, 50),
                                        new Fault.DiskLost(4_035, 0, 50),
                                        new Fault.DiskLost(7_065, 0, 50),
                                        new Fault.DiskLost(10_095, 0, 50))
                                .withSeed(1 + timing)));
    }

    /** The nodes write a checkpoint at each block, and lose power at many different calls. */
    @ParameterizedTest
    @CsvSource({"CHECKPOINT_AHEAD_OF_BLOCKS", "LOG_CUT_WITHOUT_CHECKPOINT", "TREE_NOT_RECOVERED"})
    void stateThatDiffersAfterARestartIsCaught(PlantedBug bug) {
        List<Fault> faults = new ArrayList<>(List.of(new Fault.Checkpoints(0, 1)));
        for (int crash = 0; crash < 60; crash++) {
            faults.add(new Fault.Crash(200 + 150L * crash, crash % 4, crash, true, 10));
        }
        assertCaught(bug, Invariant.EQUAL_STATES, scenario(Collections.nCopies(4, 1L), faults.toArray(Fault[]::new)));
    }

    private static Scenario scenario(List<Long> powers, Fault... faults) {
        return new Scenario(
                1,
                powers,
                List.of(),
                Conditions.healthy(Delays.parse("1..20ms")),
                List.of(faults),
                new ChainSettings(100, 60, 100_000),
                new ClientLoad(false, 20),
                100);
    }

    private static void assertCaught(Plantable bug, CheckedProperty by, Scenario scenario) {
        assertCaughtByOneOf(
                bug,
                by::equals,
                LongStream.range(0, TIMINGS).mapToObj(timing -> scenario.withSeed(scenario.seed() + timing)));
    }

    private static void assertCaughtByOneOf(Plantable bug, Predicate<CheckedProperty> by, Stream<Scenario> scenarios) {
        Scenario revealing;
        PlantedBug.Planted planted = bug.plant();
        try {
            revealing = scenarios
                    .filter(scenario -> ProgramSimulation.run(scenario, new MessageLimit())
                            .violation()
                            .map(Violation::invariant)
                            .filter(by)
                            .isPresent())
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no scenario reveals that " + bug.description()));
        } finally {
            planted.close();
        }
        System.out.println("seed " + revealing.seed() + " reveals " + bug);
        if (!SOUND.contains(revealing)) {
            assertThat(ProgramSimulation.run(revealing).violation())
                    .as("seed %s without the bug", revealing.seed())
                    .isEmpty();
            SOUND.add(revealing);
        }
    }

    /** Ends a run after many messages, since a bug may keep it from ending. */
    private static final class MessageLimit implements RunObserver {
        private static final int MAX_MESSAGES = 150_000;
        private int messages;

        @Override
        public void delivered(long now, int from, int to, Message message) {
            messages++;
        }

        @Override
        public boolean hasSeenEnough() {
            return messages > MAX_MESSAGES;
        }
    }
}
