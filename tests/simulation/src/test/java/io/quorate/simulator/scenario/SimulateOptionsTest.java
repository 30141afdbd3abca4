package io.quorate.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.SampleSize;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Invalid options are refused with one clear line, and valid ones give the expected scenario. */
@Tag("simulation")
@Tag("full")
class SimulateOptionsTest {
    private static SimulateOptions options(int nodes, int faulty, List<String> kinds, double loss, String partition) {
        return new SimulateOptions(
                nodes,
                faulty,
                1,
                5,
                List.of(),
                kinds,
                Delays.LAN,
                loss,
                0,
                Optional.of(partition).filter(text -> !text.isEmpty()),
                0);
    }

    @Test
    void moreFaultyThanNodesIsRefused() {
        assertThatThrownBy(() -> options(4, 5, List.of(), 0, "").scenario())
                .isInstanceOf(ScenarioException.class)
                .hasMessage("--faulty 5 is more than --nodes 4");
    }

    @Test
    void anUnknownByzantineKindIsRefusedWithAListOfKnownOnes() {
        assertThatThrownBy(() -> options(4, 1, List.of("rude"), 0, "").scenario())
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("--byzantine rude: unknown; give some of silent, equivocate");
    }

    @Test
    void aNegativeLossIsRefused() {
        assertThatThrownBy(() -> options(4, 1, List.of(), -0.1, "").scenario())
                .isInstanceOf(ScenarioException.class)
                .hasMessage("--loss -0.1: give a share from 0 to 1, such as 0.05");
    }

    @Test
    void aLossThatIsNotANumberIsRefused() {
        assertThatThrownBy(() -> options(4, 1, List.of(), Double.NaN, "").scenario())
                .isInstanceOf(ScenarioException.class);
    }

    @Test
    void aPartitionNamesItsSides() {
        Scenario scenario = options(4, 0, List.of(), 0, "500ms..2s:0,1/2,3").scenario();
        assertThat(scenario.faults()).containsExactly(new Fault.Partition(500, 2_000, List.of(0, 0, 1, 1), false));
    }

    /** Five rounds would be over before the partition starts, so the run waits for it and heals when it ends. */
    @Test
    void aPartitionHappensEvenInAShortRun() {
        List<Long> finals = new ArrayList<>();
        List<Long> healed = new ArrayList<>();
        RunResult runResult =
                Simulation.run(options(4, 0, List.of(), 0, "200ms..3s:0,1/2,3").scenario(), new RunObserver() {
                    @Override
                    public void finalized(long now, int machine, Round round, Block block) {
                        finals.add(now);
                    }

                    @Override
                    public void healed(long now) {
                        healed.add(now);
                    }
                });
        assertThat(runResult.violation()).isEmpty();
        assertThat(healed).singleElement().satisfies(at -> assertThat(at).isBetween(3_000_000L, 3_100_000L));
        assertThat(finals).anyMatch(at -> at > 150_000 && at < 200_000).noneMatch(at -> at > 210_000 && at < 3_000_000);
    }

    @Test
    void aPartitionWithoutSidesHasTwo() {
        for (long seed = 1; seed <= 40; seed++) {
            Scenario scenario = new SimulateOptions(
                            2, 0, seed, 5, List.of(), List.of(), Delays.LAN, 0, 0, Optional.of("1s..2s"), 0)
                    .scenario();
            assertThat(((Fault.Partition) scenario.faults().get(0)).side())
                    .as("seed %s", seed)
                    .containsExactlyInAnyOrder(0, 1);
        }
    }

    @Test
    void everyRequestedCrashHappens() {
        for (long seed = 1; seed <= SampleSize.of(1); seed++) {
            RunResult runResult = Simulation.run(new SimulateOptions(
                            4, 0, seed, 5, List.of(), List.of(), Delays.parse("20..80ms"), 0, 0, Optional.empty(), 6)
                    .scenario());
            assertThat(runResult.violation()).as("seed %s", seed).isEmpty();
            assertThat(runResult.crashes()).as("seed %s", seed).isEqualTo(6);
        }
    }

    @Test
    void aPartitionWithAnUnknownNodeIsRefused() {
        assertThatThrownBy(() -> options(4, 0, List.of(), 0, "1..2s:0/9").scenario())
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("there is no node \"9\"");
    }

    @Test
    void delaysAreParsed() {
        assertThat(Delays.parse("lan")).isEqualTo(Delays.LAN);
        assertThat(Delays.parse("WAN")).isEqualTo(Delays.WAN);
        assertThat(Delays.parse("5ms")).isEqualTo(new Delays(Delays.Kind.UNIFORM, 5_000, 5_000));
        assertThat(Delays.parse("0.5..40ms")).isEqualTo(new Delays(Delays.Kind.UNIFORM, 500, 40_000));
        assertThatThrownBy(() -> Delays.parse("soon")).isInstanceOf(ScenarioException.class);
        assertThatThrownBy(() -> Delays.parse("9..1ms")).isInstanceOf(ScenarioException.class);
    }

    @Test
    void partsCanBeRemovedFromAScenario() {
        Scenario scenario = options(4, 1, List.of("silent"), 0.5, "1s..2s").scenario();
        Scenario milder = scenario.without(new java.util.TreeSet<>(List.of(0, 1, 2)));
        assertThat(scenario.parts()).isEqualTo(5);
        assertThat(milder.faulty()).isEmpty();
        assertThat(milder.faults()).isEmpty();
        assertThat(milder.conditions().loss()).isZero();
    }
}
