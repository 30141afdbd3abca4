package io.quorate.simulator.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.Simulation;
import io.quorate.simulator.plan.Plan;
import java.util.List;
import org.junit.jupiter.api.Test;

class PaceTest {
    private final Pace pace = new Pace();

    @Test
    void aRunWithoutWritesOrBlocksHasNoFigures() {
        assertThat(pace.describe()).isEmpty();
    }

    @Test
    void theMedianAndTheSlowestWriteDoNotDependOnTheirOrder() {
        List.of(900_000L, 100_000L, 250_000L).forEach(micros -> pace.wrote(micros, 1_000_000));

        assertThat(pace.describe())
                .containsExactly("Of 3 timed writes, the median took 250 ms, and the slowest 900 ms.");
    }

    /** A busy chain makes a block in two message delays. */
    @Test
    void aBlockCountsOnceHoweverManyNodesFinalizeIt() {
        Plan busy = Plan.parse("set delay-ms 50; set jitter-percent 0; set writes-per-second 100");

        assertThat(Simulation.run(busy.scenario(1), List.of(pace)).isGood()).isTrue();
        assertThat(pace.describe()).last().asString().matches("In each second, (9|10)\\.\\d blocks with .*");
    }
}
