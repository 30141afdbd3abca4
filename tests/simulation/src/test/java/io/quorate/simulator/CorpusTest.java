package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.Scenario;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every invariant holds for a seed with each kind of fault, and for the stored scenarios that once failed. The soak runs further seeds.
 * {@code -Dstore=NAME -Dstore.seed=SEED} adds a scenario of the soak to these.
 */
@Tag("simulation")
class CorpusTest {
    private static final long VIEWS = 30;
    private static final int SEEDS = 300;

    /** The number of views in the soak. Another number would make another scenario of the same seed. */
    private static final long SOAK_VIEWS = 100;

    /** Few seeds with few nodes that together have every kind of fault. Each is the one that adds the most kinds. */
    static Stream<Long> aSeedForEachKindOfFault() {
        List<Scenario> small = LongStream.range(0, SEEDS)
                .mapToObj(seed -> ProgramSimulation.mix(seed, VIEWS))
                .filter(scenario -> scenario.nodes() == 4 || scenario.nodes() == 5)
                .toList();
        List<Class<?>> missing = new ArrayList<>(StoredScenarios.faultKinds().toList());
        List<Long> seeds = new ArrayList<>();
        while (!missing.isEmpty()) {
            Scenario best = Collections.max(
                    small,
                    Comparator.comparingLong(scenario ->
                            missing.stream().filter(kind -> has(scenario, kind)).count()));
            assertThat(missing.removeIf(kind -> has(best, kind)))
                    .as("a seed of the corpus draws one of %s", missing)
                    .isTrue();
            seeds.add(best.seed());
        }
        return seeds.stream();
    }

    private static boolean has(Scenario scenario, Class<?> kind) {
        return scenario.faults().stream().anyMatch(kind::isInstance);
    }

    static List<String> regressions() throws IOException {
        String name = System.getProperty("store");
        if (name != null) {
            long seed = Long.getLong("store.seed");
            StoredScenarios.write("regressions/" + name, ProgramSimulation.mix(seed, SOAK_VIEWS));
        }
        return StoredScenarios.in("regressions");
    }

    @ParameterizedTest
    @MethodSource("aSeedForEachKindOfFault")
    void everyInvariantHoldsUnderEachKindOfFault(long seed) {
        assertHolds(seed);
    }

    @ParameterizedTest
    @MethodSource("regressions")
    @Tag("full")
    void everyInvariantHoldsForScenariosThatOnceFailed(String name) {
        assertHolds(StoredScenarios.read(name), name);
    }

    private static void assertHolds(long seed) {
        assertHolds(ProgramSimulation.mix(seed, VIEWS), "quorate simulate --mix --rounds " + VIEWS + " --seed " + seed);
    }

    private static void assertHolds(Scenario scenario, String name) {
        RunResult result = ProgramSimulation.run(scenario);
        assertThat(result.violation()).as(name).isEmpty();
        assertThat(result.height()).as(name).isGreaterThanOrEqualTo(result.heightAtHeal() + 20);
    }
}
