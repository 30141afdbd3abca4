package io.quorate.simulator.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.plan.KnownAttacks;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.plan.PlanSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The search on an imaginary node, which fails if a plan has one rule from each of four known attacks. */
class AttackSearchTest {
    private static final int MAX_PLANS = 2_000;

    private static final Plan FATAL = Plan.parse("""
            delay message within 900ms
            send old message 6 times to anyone on tick
            change own proposal with state-root unknown
            withhold own message to all-but half
            """);

    private static List<AttackSearch.Find> search(boolean eachRuleDoesHarm) throws InterruptedException {
        List<String> fatal = FATAL.scenario(1).moves();
        AttackSearch search =
                new AttackSearch(1, List.copyOf(KnownAttacks.all().values()), Map.of(), (scenario, harm) -> {
                    long present =
                            fatal.stream().filter(scenario.moves()::contains).count();
                    harm.wrote(eachRuleDoesHarm ? present : 0, fatal.size());
                    return Optional.of(new Violation(Invariant.TIMELY_FINALITY, "late"))
                            .filter(any -> present == fatal.size());
                });
        List<AttackSearch.Find> finds = new ArrayList<>();
        search.run(1, () -> finds.isEmpty() && search.runs() < MAX_PLANS, finds::add);
        return finds;
    }

    @Test
    void itClimbsToAFailureAndKeepsOnlyTheRulesThatMatter() throws InterruptedException {
        assertThat(search(true)).singleElement().satisfies(find -> {
            assertThat(find.plan().rules()).containsExactlyInAnyOrderElementsOf(FATAL.rules());
            assertThat(find.plan().settings()).isEmpty();
            assertThat(find.repeated()).isEqualTo(find.tried());
        });
    }

    @Test
    void everyPlanHasTheFixedSettings() throws InterruptedException {
        List<Integer> sizes = new ArrayList<>();
        AttackSearch search = new AttackSearch(1, List.of(), Map.of(PlanSetting.VALIDATORS, 20L), (scenario, harm) -> {
            sizes.add(scenario.powers().size());
            return Optional.empty();
        });

        search.run(1, () -> search.runs() < 300, find -> {});

        assertThat(sizes)
                .as("the plans and their controls")
                .hasSizeBetween(300, 600)
                .containsOnly(20);
    }

    @Test
    void chanceAloneDoesNotFindThatFailure() throws InterruptedException {
        assertThat(search(false)).isEmpty();
    }
}
