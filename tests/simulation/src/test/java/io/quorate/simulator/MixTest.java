package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.report.Trace;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run depends only on its scenario, and random scenarios stay within the tolerated faults. */
@Tag("simulation")
@Tag("full")
class MixTest {
    @Test
    void theSameSeedGivesTheSameEvents() {
        for (long seed = 1; seed <= SampleSize.of(1); seed++) {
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

    /**
     * A validator that lost its journal counts as Byzantine until all others have answered: consensus.md, Before the
     * first vote of a process.
     */
    @Test
    void faultyNodesStayBelowAThirdEvenWhileValidatorsLeave() {
        TreeSet<String> kinds = new TreeSet<>();
        for (long seed = 0; seed < 2_000; seed++) {
            Scenario scenario = RandomMix.of(seed, 10);
            long left = scenario.totalPower();
            TreeSet<Integer> bad = new TreeSet<>();
            scenario.faulty().forEach(byzantineValidator -> bad.add(byzantineValidator.node()));
            for (Fault fault : scenario.faults()) {
                if (fault instanceof Fault.Leave leave) {
                    assertThat(scenario.isHonest(leave.node()))
                            .as("seed %s", seed)
                            .isTrue();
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
    }

    private static Optional<Integer> nodeLosingVotes(Fault fault) {
        if (fault instanceof Fault.DiskLost lost) {
            return Optional.of(lost.node());
        } else if (fault instanceof Fault.StaleCopy stale) {
            return Optional.of(stale.node());
        }
        return fault instanceof Fault.Moved moved ? Optional.of(moved.node()) : Optional.empty();
    }

    @Test
    void theHonestNodesOfEveryGraphAreConnectedByShortOrLongPaths() {
        TreeSet<Integer> diameters = new TreeSet<>();
        for (long seed = 0; seed < 1_000; seed++) {
            Scenario scenario = RandomMix.of(seed, 10);
            List<Integer> honest = IntStream.range(0, scenario.allNodes())
                    .filter(scenario::isHonest)
                    .boxed()
                    .toList();
            scenario.graph().ifPresent(graph -> diameters.add(graph.diameter(honest)));
        }

        assertThat(diameters).contains(1, 2, 3, 4, 5, 6);
    }

    @Test
    void everyByzantineBehaviorIsDrawn() {
        assertThat(LongStream.range(0, 500)
                        .mapToObj(seed -> RandomMix.of(seed, 10))
                        .flatMap(scenario -> scenario.faulty().stream())
                        .flatMap(validator -> validator.behaviors().stream()))
                .contains(BehaviorKind.values());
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
}
