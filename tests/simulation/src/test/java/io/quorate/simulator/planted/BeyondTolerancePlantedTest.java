package io.quorate.simulator.planted;

import static io.quorate.simulator.planted.MethodRewrite.advise;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.BeyondToleranceScenarios;
import io.quorate.simulator.ProgramSimulation;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.RunResult;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Some invariants hold for any number of Byzantine validators. Bugs that break them are found even if liveness or
 * agreement is lost.
 */
@Tag("planted")
@Tag("nightly-searches")
class BeyondTolerancePlantedTest {
    /**
     * The victim may be the first to gossip the forged vote as evidence, which the checks of its own votes would report
     * before anybody is accused. So they are off.
     */
    @Test
    void anHonestValidatorAccusedByForgedVotesIsReported() {
        with(
                PlantedBug.VOTES_WITHOUT_SIGNATURES.plantWith(
                        advise("simulator.cluster.Connections", "check", PlantedAdvice.Skip.class)),
                () -> assertHonestNamed(
                        ProgramSimulation.run(BeyondToleranceScenarios.scenario(7, 3, "frame", 20, 1))));
    }

    @Test
    void anHonestValidatorPunishedOnChainIsReported() {
        with(PlantedBug.ANOTHER_PUNISHED.plant(), () -> {
            RunResult runResult = ProgramSimulation.run(BeyondToleranceScenarios.scenario(5, 2, "equivocate", 20, 1));
            assertThat(runResult.violation().map(Violation::invariant)).contains(Invariant.HONEST_ACCUSED);
            assertThat(runResult.punished()).anyMatch(runResult.scenario()::isHonest);
        });
    }

    // Accountable safety: consensus.md, Evidence.
    @Test
    void aForkWithoutAccusedValidatorsIsReported() {
        with(
                PlantedBug.plant(
                        advise("protocol.evidence.Forensics$Report", "implicatesOneThird", PlantedAdvice.No.class)),
                () -> assertThat(BeyondToleranceScenarios.forks()
                                .map(ProgramSimulation::run)
                                .map(RunResult::violation)
                                .flatMap(Optional::stream)
                                .map(Violation::invariant)
                                .anyMatch(Invariant.ACCOUNTABLE::equals))
                        .isTrue());
    }

    private static void with(PlantedBug.Planted bug, Runnable test) {
        try {
            test.run();
        } finally {
            bug.close();
        }
    }

    private static void assertHonestNamed(RunResult runResult) {
        assertThat(runResult.violation().map(Violation::invariant)).contains(Invariant.HONEST_ACCUSED);
        assertThat(runResult.accused()).anyMatch(runResult.scenario()::isHonest);
    }
}
