package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.simulator.check.CheckedProperty;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With more Byzantine validators than tolerated, a run reports which invariant was lost and accuses no honest node. */
@Tag("simulation")
@Tag("full")
class BeyondToleranceTest {
    @Test
    void twoSilentOfFourOnlyCostLiveness() {
        RunResult runResult = run(4, 2, "silent", 1);
        assertThat(runResult.violation().map(Violation::invariant)).contains(Invariant.LIVENESS);
        assertThat(runResult.accused()).isEmpty();
    }

    @Test
    void tooManyTwinsForkTheChainAndAreAccused() {
        Set<CheckedProperty> lost = new LinkedHashSet<>();
        // Forks are rare, so many seeds are tried: evidence spreads, and twins that receive each other's votes
        // finalize less.
        for (long seed = 1; seed <= 1_000 && !lost.contains(Invariant.EXCLUSION); seed++) {
            RunResult runResult =
                    Simulation.run(BeyondToleranceScenarios.scenario(7, 5, "twins", 10, seed), new UntilHealed());
            runResult.violation().map(Violation::invariant).ifPresent(lost::add);
            assertThat(runResult.accused())
                    .as("seed %s", seed)
                    .allMatch(node -> !runResult.scenario().isHonest(node));
        }
        assertThat(lost).contains(Invariant.EXCLUSION);
    }

    // Accountable safety: consensus.md, Evidence.
    @Test
    void forensicsNamesTheTwinsThatForkedPartitionedNodes() {
        int forks = 0;
        List<Evidence> collusions = new ArrayList<>();
        RunObserver runObserver = new RunObserver() {
            @Override
            public void evidenceFound(long now, int machine, Evidence evidence) {
                if (evidence.misbehaviour() == Misbehaviour.COLLUSION) {
                    collusions.add(evidence);
                }
            }
        };
        for (Scenario scenario : BeyondToleranceScenarios.forks().toList()) {
            long seed = scenario.seed();
            RunResult runResult = Simulation.run(scenario, runObserver);
            assertThat(runResult.accused()).as("seed %s", seed).allMatch(node -> !scenario.isHonest(node));
            if (runResult
                    .forensics()
                    .filter(report -> !report.forks().isEmpty())
                    .isPresent()) {
                forks++;
                assertThat(runResult.forensics().orElseThrow().implicatesOneThird())
                        .as("seed %s", seed)
                        .isTrue();
                assertThat(runResult.forensics().orElseThrow().findings())
                        .as("seed %s", seed)
                        .extracting(finding -> finding.evidence().misbehaviour())
                        .containsOnly(Misbehaviour.COLLUSION);
            }
        }
        assertThat(forks).isPositive();
        assertThat(collusions).as("running nodes find collusions too").isNotEmpty();
    }

    private static RunResult run(int nodes, int faulty, String kind, long seed) {
        return Simulation.run(BeyondToleranceScenarios.scenario(nodes, faulty, kind, 10, seed));
    }

    /** Ends a run when the network heals. What follows takes most of the time of a run that does not fork. */
    private static final class UntilHealed implements RunObserver {
        private boolean healed;

        @Override
        public void healed(long now) {
            healed = true;
        }

        @Override
        public boolean hasSeenEnough() {
            return healed;
        }
    }
}
