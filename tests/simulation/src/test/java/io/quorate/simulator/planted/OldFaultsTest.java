package io.quorate.simulator.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.Simulation;
import io.quorate.simulator.fleet.AttackSearch;
import io.quorate.simulator.plan.KnownAttacks;
import io.quorate.simulator.plan.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The search finds a fault of an earlier release without the attack that was written for it (simulation.md, Old faults).
 * {@code -Dsearch.fault=SEARCH_OFF} chooses another fault than the quickest, and {@code -Dsearch.seed} another sequence of plans.
 */
@Tag("planted")
@Tag("nightly-searches")
class OldFaultsTest {
    private static final long MAX_NANOS = Duration.ofMinutes(10).toNanos();

    private static final Map<PlantedBug, List<String>> OWN_ATTACKS = Map.of(
            PlantedBug.SEARCH_SILENCED, List.of("decoy"),
            PlantedBug.SEARCH_OFF, List.of("desert", "desert-large"),
            PlantedBug.ANSWERS_DROPPED, List.of("outwait"),
            PlantedBug.BACKOFF_FALLS_AT_EACH_FINAL_BLOCK, List.of("censor"));

    static Stream<PlantedBug> chosenFault() {
        return Stream.of(PlantedBug.valueOf(System.getProperty("search.fault", "ANSWERS_DROPPED")));
    }

    @ParameterizedTest
    @MethodSource("chosenFault")
    void aPlanBreaksACheckWithTheFaultAndNoneWithoutIt(PlantedBug fault) throws InterruptedException {
        SortedMap<String, List<Rule>> known = KnownAttacks.all();
        assertThat(OWN_ATTACKS).containsKey(fault);
        assertThat(known.keySet().removeAll(OWN_ATTACKS.get(fault))).isTrue();
        AttackSearch search = new AttackSearch(
                Long.getLong("search.seed", 1),
                List.copyOf(known.values()),
                Map.of(),
                (scenario, observer) -> Simulation.run(scenario, observer).violation());
        List<AttackSearch.Find> finds = new ArrayList<>();
        long start = System.nanoTime();

        PlantedBug.Planted planted = fault.plant();
        try {
            search.run(1, () -> finds.isEmpty() && System.nanoTime() - start < MAX_NANOS, finds::add);
        } finally {
            planted.close();
        }

        System.out.printf(
                "%s: %d plans in %d s%n",
                fault,
                search.runs(),
                Duration.ofNanos(System.nanoTime() - start).toSeconds());
        assertThat(finds).isNotEmpty();
        AttackSearch.Find find = finds.get(0);
        System.out.printf("seed %d: %s%n%s", find.seed(), find.violation().getMessage(), find.plan());
        assertThat(Simulation.run(find.plan().scenario(find.seed())).violation())
                .as("without the fault")
                .isEmpty();
    }
}
