package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.simulator.BeyondToleranceScenarios;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An exception of a Byzantine node must not hide that its attack has crashed. */
@Tag("simulation")
class SimulatedNodeTest {
    private static SimulatedNode byzantineOfFour(int faulty) {
        Scenario scenario = BeyondToleranceScenarios.scenario(4, faulty, "half", 1, 1);
        ByzantineValidator first = scenario.faulty().get(0);
        return new Cluster(scenario).startAll().node(first.node());
    }

    private static void fail(SimulatedNode node, RuntimeException exception) {
        node.runGuarded(() -> {
            throw exception;
        });
    }

    @Test
    void anExceptionOfAByzantineNodeFailsTheRun() {
        assertThatThrownBy(() -> fail(byzantineOfFour(1), new IllegalStateException("a bug")))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("a bug");
    }

    @Test
    void withTooManyByzantineNodesOnlyAConsistencyCheckMayStopOne() {
        SimulatedNode node = byzantineOfFour(2);
        assertThatThrownBy(() -> fail(node, new IndexOutOfBoundsException())).isInstanceOf(Violation.class);
        fail(node, new IllegalStateException("a fork"));
        assertThat(node.isRunning()).isFalse();
    }
}
