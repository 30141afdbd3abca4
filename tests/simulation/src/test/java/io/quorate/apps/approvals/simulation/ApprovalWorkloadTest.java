package io.quorate.apps.approvals.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.apps.approvals.simulation.ApprovalEvents.Event;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.fleet.RandomMix;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.scenario.Scenario;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scenarios of {@code simulate --mix} reach the situations in which a name could get a second artifact. */
@Tag("simulation")
@Tag("full")
class ApprovalWorkloadTest {
    /** As in the soak. */
    private static final long VIEWS = 100;

    private static final ModuleSetup SETUP =
            ModuleSetup.of(Applications.modules(), Applications.all(SimulationPlugin.class));

    private static Stream<Scenario> smallScenariosWithApprovals() {
        return LongStream.range(0, 10_000)
                .mapToObj(seed -> RandomMix.of(seed, VIEWS, SETUP.plugins()))
                .filter(scenario -> scenario.nodes() == 4)
                .filter(scenario ->
                        scenario.faults().stream().anyMatch(ApprovalsSimulation.Approvals.class::isInstance));
    }

    @Test
    void theGeneratorMixesApprovalsWithMotions() {
        assertThat(smallScenariosWithApprovals()
                        .anyMatch(scenario -> !scenario.motions().isEmpty()))
                .isTrue();
    }

    /** Any change of the protocol shifts the timing of a run, so the test takes as many scenarios as it needs. */
    @Test
    void aFewRandomScenariosReachEverySituation() {
        Set<Event> missing = EnumSet.allOf(Event.class);
        Iterator<Scenario> scenarios = smallScenariosWithApprovals().limit(20).iterator();
        while (!missing.isEmpty() && scenarios.hasNext()) {
            Scenario scenario = scenarios.next();
            ApprovalEvents events = new ApprovalEvents();
            assertThat(Simulation.run(scenario, List.of(events), SETUP).violation())
                    .as("seed %s", scenario.seed())
                    .isEmpty();
            missing.removeAll(events.reached);
        }
        assertThat(missing).isEmpty();
    }
}
