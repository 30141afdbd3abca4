package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.report.Trace;
import io.quorate.simulator.scenario.CharacterKind;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run depends only on its scenario, and random scenarios stay within the tolerated faults. */
class MixTest {
    private static final long ADDED_FAULTS = 500_000;
    private static final long LOST_DISKS = 1_000_000;
    private static final List<CharacterKind> ADDED_KINDS =
            List.of(CharacterKind.OVER_LIMIT, CharacterKind.BAD_TRANSACTION, CharacterKind.FORGE_EVIDENCE);

    @Test
    @Tag("full")
    void theSameSeedGivesTheSameEvents() {
        for (long seed = 1; seed < 5; seed++) {
            Scenario scenario = RandomMix.of(seed, 30);
            List<String> first = new ArrayList<>();
            List<String> second = new ArrayList<>();
            long fingerprint = Simulation.run(scenario, new Trace(first::add)).fingerprint();
            assertThat(Simulation.run(scenario, new Trace(second::add)).fingerprint())
                    .as("seed %s", seed)
                    .isEqualTo(fingerprint);
            assertThat(second).as("seed %s", seed).isEqualTo(first);
        }
    }

    @Test
    void observersDoNotChangeARun() {
        Scenario scenario = RandomMix.of(9, 30);
        List<String> lines = new ArrayList<>();
        assertThat(Simulation.run(scenario, new Trace(lines::add)).fingerprint())
                .isEqualTo(Simulation.run(scenario, RunObserver.NONE).fingerprint());
    }

    @Test
    void anotherSeedGivesAnotherRun() {
        RunResult one = Simulation.run(RandomMix.of(1, 10));
        assertThat(Simulation.run(RandomMix.of(2, 10)).fingerprint()).isNotEqualTo(one.fingerprint());
    }

    /** A node was moved after it alone had finalized a round. */
    @Test
    void aVoteThatAnImportedFloorRefusesIsNoContradiction() {
        assertThat(Simulation.run(RandomMix.of(9_405_115, 100)).violation()).isEmpty();
    }

    /** A node found evidence while it was cut off, and then its journal rotted. */
    @Test
    void evidenceThatOnlyALostNodeHeldNeedNotSpread() {
        assertThat(Simulation.run(RandomMix.of(9_402_223, 100)).violation()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, ADDED_FAULTS, RandomMix.SMALL, RandomMix.SMALL + ADDED_FAULTS})
    void randomScenariosAreTolerable(long first) {
        for (long seed = first; seed < first + 500; seed++) {
            assertThat(RandomMix.of(seed, 10).isTolerable()).as("seed %s", seed).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {ADDED_FAULTS, RandomMix.SMALL + ADDED_FAULTS})
    void scenariosStayTolerableWhenValidatorsLeave(long first) {
        int leaving = 0;
        for (long seed = first; seed < first + 500; seed++) {
            Scenario scenario = RandomMix.of(seed, 10);
            long left = scenario.totalPower();
            long bad = scenario.byzantinePower();
            for (Fault fault : scenario.faults()) {
                if (fault instanceof Fault.Leave leave) {
                    assertThat(scenario.isHonest(leave.node()))
                            .as("seed %s", seed)
                            .isTrue();
                    left -= scenario.powers().get(leave.node());
                    leaving++;
                } else if (fault instanceof Fault.BitRot rot) {
                    bad += scenario.powers().get(rot.node());
                }
            }
            assertThat(3 * bad).as("seed %s", seed).isLessThan(left);
        }
        assertThat(leaving).isPositive();
    }

    /**
     * A validator that lost its journal counts as Byzantine until all others have answered: consensus.md, Before the
     * first vote of a process.
     */
    @ParameterizedTest
    @ValueSource(longs = {0, RandomMix.SMALL})
    void validatorsThatLostTheirVotesCountAsFaulty(long first) {
        TreeSet<String> kinds = new TreeSet<>();
        for (long seed = first + LOST_DISKS; seed < first + LOST_DISKS + 500; seed++) {
            Scenario scenario = RandomMix.of(seed, 10);
            long left = scenario.totalPower();
            TreeSet<Integer> bad = new TreeSet<>();
            scenario.faulty().forEach(byzantineValidator -> bad.add(byzantineValidator.node()));
            for (Fault fault : scenario.faults()) {
                if (fault instanceof Fault.Leave leave) {
                    left -= scenario.powers().get(leave.node());
                } else if (fault instanceof Fault.BitRot rot) {
                    bad.add(rot.node());
                } else {
                    nodeLosingVotes(fault).ifPresent(node -> {
                        kinds.add(fault.getClass().getSimpleName());
                        assertThat(scenario.isHonest(node)).isTrue();
                        bad.add(node);
                    });
                }
            }
            long power = bad.stream().mapToLong(scenario.powers()::get).sum();
            assertThat(3 * power).as("seed %s", seed).isLessThan(left);
        }
        assertThat(kinds).containsExactly("DiskLost", "Moved", "StaleCopy");
        assertThat(LongStream.range(first + LOST_DISKS - 500, first + LOST_DISKS)
                        .boxed()
                        .flatMap(seed -> RandomMix.of(seed, 10).faults().stream()))
                .allMatch(fault -> nodeLosingVotes(fault).isEmpty());
    }

    private static Optional<Integer> nodeLosingVotes(Fault fault) {
        if (fault instanceof Fault.DiskLost lost) {
            return Optional.of(lost.node());
        } else if (fault instanceof Fault.StaleCopy stale) {
            return Optional.of(stale.node());
        }
        return fault instanceof Fault.Moved moved ? Optional.of(moved.node()) : Optional.empty();
    }

    /** Seeds that once revealed a bug must keep their scenarios when faults are added. */
    @Test
    void onlyLaterSeedsDrawLaterAddedFaults() {
        for (long first : List.of(0L, RandomMix.SMALL)) {
            assertThat(kinds(first)).hasSize(21).doesNotContainAnyElementsOf(ADDED_KINDS);
            assertThat(kinds(first + ADDED_FAULTS)).hasSize(24).containsAll(ADDED_KINDS);
        }
    }

    @Test
    void onlyTheLatestSeedsHaveBusyNodes() {
        for (long first : List.of(0L, RandomMix.SMALL)) {
            assertThat(RandomMix.of(first + 699_999, 10).busyMicros()).isZero();
            assertThat(RandomMix.of(first + 700_000, 10).busyMicros()).isPositive();
        }
    }

    /** A busy node handles all messages that arrived meanwhile in one step, so it syncs less often. */
    @Test
    void busyNodesDoNotStopTheChain() {
        Scenario withoutFaults = RandomMix.of(0, 10)
                .without(new TreeSet<>(LongStream.range(0, RandomMix.of(0, 10).parts())
                        .mapToObj(part -> (int) part)
                        .toList()));
        RunResult busy = Simulation.run(withoutFaults.withBusyNodes(20_000));
        assertThat(busy.violation()).isEmpty();
        assertThat(busy.fingerprint())
                .isNotEqualTo(Simulation.run(withoutFaults).fingerprint());
    }

    private static Set<CharacterKind> kinds(long first) {
        return LongStream.range(first, first + 500)
                .mapToObj(seed -> RandomMix.of(seed, 10))
                .flatMap(scenario -> scenario.faulty().stream())
                .flatMap(byzantineValidator -> byzantineValidator.characters().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
