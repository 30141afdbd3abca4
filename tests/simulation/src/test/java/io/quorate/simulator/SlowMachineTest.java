package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.fleet.RandomSabotage;
import io.quorate.simulator.scenario.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** consensus.md, Wanted blocks. */
@Tag("simulation")
@Tag("full")
class SlowMachineTest {
    /**
     * The saboteur of this seed gives its victim costly invalid blocks, which here take twice as long as the timers
     * allow.
     */
    @Test
    void costlyInvalidBlocksCostASlowValidatorNoReputation() {
        List<Round> executed = new ArrayList<>();
        RunObserver observer = new RunObserver() {
            @Override
            public void invalid(long now, int machine, Round round, Block block, String reason) {
                executed.add(round);
            }
        };

        RunResult result =
                Simulation.run(RandomSabotage.of(135).withFaults(List.of(new Fault.Processors(2, 100, 16))), observer);

        assertThat(result.violation().map(Violation::invariant)).isNotEqualTo(Optional.of(Invariant.REPUTATION));
        assertThat(executed)
                .as("a few for each validator, in %s views", result.views())
                .hasSizeBetween(1, 9);
        assertThat(result.views()).isGreaterThan(80);
    }
}
