package io.quorate.simulator.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shrinker removes everything from a scenario that its failure doesn't need. */
@Tag("simulation")
@Tag("full")
class ShrinkerTest {
    @Test
    void onlyTheCauseOfTheFailureRemains() {
        Scenario whole = failing();
        Shrinker.Smaller smaller = Shrinker.shrink(outcome(whole), 1_000, ShrinkerTest::outcome);
        assertThat(smaller.scenario().faults()).hasSize(1).allMatch(Fault.Crash.class::isInstance);
        assertThat(smaller.scenario().faulty()).isEmpty();
        assertThat(smaller.scenario().conditions().loss()).isZero();
        assertThat(smaller.scenario().views()).isBetween(10L, 19L);
        assertThat(whole.without(smaller.without()).withViews(smaller.scenario().views()))
                .isEqualTo(smaller.scenario());
    }

    @Test
    void shrinkingStopsAtTheLimitOfRuns() {
        Scenario whole = failing();
        int[] runs = {0};
        Shrinker.shrink(outcome(whole), 7, scenario -> {
            runs[0]++;
            return outcome(scenario);
        });
        assertThat(runs[0]).isEqualTo(7);
    }

    @Test
    void runsThatThrowAreNotTakenForTheFailure() {
        Scenario whole = failing();
        List<Supplier<Throwable>> errors =
                List.of(IllegalStateException::new, StackOverflowError::new, OutOfMemoryError::new);
        for (Supplier<Throwable> error : errors) {
            Shrinker.Smaller smaller = Shrinker.shrink(outcome(whole), 500, scenario -> {
                if (scenario.views() < whole.views()) {
                    throw sneaky(error.get());
                }
                return outcome(scenario);
            });
            assertThat(smaller.scenario().views()).isEqualTo(whole.views());
            assertThat(smaller.scenario().faults()).hasSize(1);
        }
    }

    private static RuntimeException sneaky(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return (RuntimeException) thrown;
    }

    /** A random scenario with several crashes and a Byzantine validator. */
    private static Scenario failing() {
        for (long seed = 0; ; seed++) {
            Scenario scenario = RandomMix.of(seed, 100);
            if (scenario.faults().stream().filter(Fault.Crash.class::isInstance).count() > 1
                    && !scenario.faulty().isEmpty()) {
                return scenario;
            }
        }
    }

    /** A run that fails if the scenario has a crash and at least ten views. */
    private static RunResult outcome(Scenario scenario) {
        boolean fails = scenario.faults().stream().anyMatch(Fault.Crash.class::isInstance) && scenario.views() >= 10;
        Optional<Violation> violation =
                fails ? Optional.of(new Violation(Invariant.DURABILITY, "lost")) : Optional.empty();
        return new RunResult(
                scenario,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                List.of(),
                List.of(),
                List.of(),
                0,
                violation,
                Optional.empty(),
                0);
    }
}
