package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the blocks of four busy validators in half a minute, one of which has a fault. */
@Tag("simulation")
@Tag("full")
class FastClockTest {
    private static final int MILLIS = 30_000;

    private static long blocksWith(Fault... faults) {
        Scenario scenario = new Scenario(
                11,
                Collections.nCopies(4, 1L),
                List.of(),
                Conditions.healthy(Delays.LAN),
                List.of(faults),
                new ChainSettings(250, 1_000, 600_000),
                new ClientLoad(false, 100),
                20,
                MILLIS,
                0,
                false);
        RunResult result = Simulation.run(scenario, RunObserver.NONE);
        assertThat(result.violation()).isEmpty();
        return result.heightAtHeal();
    }

    /** consensus.md, Blocks and execution: the blocks of a fast clock wait for their time, and the timer ends those views. */
    @Test
    void aFastClockCostsOneViewTimerInEachOfItsTurns() {
        long turns = MILLIS / (6 * 250);

        assertThat(blocksWith(new Fault.ClockJump(100, 3, 5_000))).isGreaterThanOrEqualTo(3 * (turns - 1));
    }
}
