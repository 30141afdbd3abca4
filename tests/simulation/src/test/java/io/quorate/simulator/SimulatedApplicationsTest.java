package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.simulation.ApprovalsSimulation;
import io.quorate.cli.CommandResult;
import io.quorate.simulator.scenario.Scenario;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A seed that fails in a test must fail in {@code quorate simulate} too, so both need the same applications. */
@Tag("simulation")
class SimulatedApplicationsTest {
    @Test
    void theCommandRunsTheClientsAndFaultsOfTheApplications() {
        Scenario scenario = LongStream.range(0, 10_000)
                .mapToObj(seed -> ProgramSimulation.mix(seed, 5))
                .filter(each -> each.allNodes() == 1
                        && each.motions().isEmpty()
                        && each.clientLoad().perSecond() > 0)
                .filter(each -> each.faults().stream().anyMatch(ApprovalsSimulation.Approvals.class::isInstance))
                .findFirst()
                .orElseThrow();
        long fingerprint = ProgramSimulation.run(scenario).fingerprint();

        CommandResult result = CommandResult.of(
                (config, keys, reloadConfig) -> {},
                Map.of(),
                false,
                "simulate",
                "--mix",
                "--rounds",
                "5",
                "--seed",
                Long.toString(scenario.seed()));

        assertThat(result.out())
                .contains("Approvals[atMillis=0, rounds=30]")
                .contains("Fingerprint " + HexFormat.of().toHexDigits(fingerprint));
        assertThat(Simulation.run(scenario).fingerprint()).isNotEqualTo(fingerprint);
    }
}
