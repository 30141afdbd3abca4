package io.quorate.simulator.fleet;

import io.quorate.simulator.check.CheckedProperty;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.plan.Setting;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Looks for a plan that breaks a check (attack-plans.md, The search). It keeps the most harmful plans by each measure, and runs changed
 * and combined ones. With one job, a seed always gives the same sequence of plans. Thread-safe.
 */
public final class AttackSearch {
    private static final int KEPT_PER_MEASURE = 6;
    private static final int FIRST_PLANS = 40;
    private static final double NEW_PLANS = 0.15;
    private static final int FURTHER_SEEDS = 4;

    private final SeededRandom random;
    private final RandomPlans plans;
    private final BiFunction<Scenario, RunObserver, RunResult> run;

    // guarded by this
    private final Map<Harm.Measure, List<Scored>> best = new EnumMap<>(Harm.Measure.class);
    private long runs;

    /** A plan, and how much harm it did with a seed. */
    public record Scored(Plan plan, long seed, double score) {}

    /**
     * A plan that breaks a check with a seed. The rules and settings that this does not need are left out.
     *
     * @param repeated on how many of {@code tried} further seeds it breaks that check too
     */
    public record Find(Plan plan, long seed, Violation violation, long repeated, int tried) {}

    /** @param known the attacks from which it borrows rules */
    public AttackSearch(long seed, List<List<Rule>> known, BiFunction<Scenario, RunObserver, RunResult> run) {
        this.random = SeededRandom.of(seed, "search");
        this.plans = new RandomPlans(random, known);
        this.run = run;
    }

    /** Runs plans on {@code jobs} threads while the condition holds. Both functions are called on those threads. */
    public void run(int jobs, BooleanSupplier keepRunning, Consumer<Find> found) throws InterruptedException {
        Workers.repeat(jobs, keepRunning, () -> tryNext().ifPresent(found));
    }

    /** Returns the number of plans that it has drawn. */
    public synchronized long runs() {
        return runs;
    }

    /** Returns the plan that has done the most harm by a measure without breaking a check. */
    public synchronized Optional<Scored> worst(Harm.Measure measure) {
        return best.getOrDefault(measure, List.of()).stream().findFirst();
    }

    private Optional<Find> tryNext() {
        Scored next = draw();
        Scenario scenario = next.plan().scenario(next.seed());
        Harm harm = new Harm(scenario, true);
        Optional<Violation> violation = run.apply(scenario, harm).violation();
        if (violation.isEmpty()) {
            keep(next, harm);
        }
        return violation.map(first -> confirm(shrink(next.plan(), next.seed(), first.invariant()), next.seed(), first));
    }

    private synchronized Scored draw() {
        long seed = random.below(1_000_000_000L);
        if (++runs <= FIRST_PLANS || best.isEmpty() || random.happens(NEW_PLANS)) {
            return new Scored(plans.plan(), seed, 0);
        }
        Plan plan = kept();
        do {
            plan = plans.changed(plan, kept());
        } while (random.happens(0.4));
        return new Scored(plan, seed, 0);
    }

    private Plan kept() {
        return random.pick(best.get(random.pick(List.of(Harm.Measure.values())))).plan();
    }

    private synchronized void keep(Scored tried, Harm harm) {
        for (Harm.Measure measure : Harm.Measure.values()) {
            List<Scored> kept = best.computeIfAbsent(measure, first -> new ArrayList<>());
            kept.add(0, new Scored(tried.plan(), tried.seed(), harm.of(measure)));
            // Among equals the newer plan stays, so that the search drifts across a plateau.
            kept.sort(Comparator.comparingDouble(Scored::score).reversed());
            if (kept.size() > KEPT_PER_MEASURE) {
                kept.remove(KEPT_PER_MEASURE);
            }
        }
    }

    private Plan shrink(Plan found, long seed, CheckedProperty check) {
        Plan plan = found;
        for (int at = plan.rules().size() - 1; at >= 0; at--) {
            List<Rule> fewer = new ArrayList<>(plan.rules());
            fewer.remove(at);
            plan = firstThatBreaks(check, seed, plan.withRules(fewer), plan);
        }
        for (Setting setting : found.settings().keySet()) {
            plan = firstThatBreaks(check, seed, plan.with(setting, setting.samples().get(0)), plan);
        }
        return firstThatBreaks(check, seed, new Plan(plan.settings(), List.of(), plan.rules()), plan);
    }

    private Plan firstThatBreaks(CheckedProperty check, long seed, Plan smaller, Plan breaking) {
        return !smaller.equals(breaking) && violation(smaller, seed, check).isPresent() ? smaller : breaking;
    }

    private Find confirm(Plan plan, long seed, Violation first) {
        long repeated = LongStream.rangeClosed(seed + 1, seed + FURTHER_SEEDS)
                .filter(other -> violation(plan, other, first.invariant()).isPresent())
                .count();
        return new Find(plan, seed, violation(plan, seed, first.invariant()).orElseThrow(), repeated, FURTHER_SEEDS);
    }

    private Optional<Violation> violation(Plan plan, long seed, CheckedProperty check) {
        Scenario scenario = plan.scenario(seed);
        return run.apply(scenario, new Harm(scenario, true)).violation().filter(found -> found.invariant().equals(check));
    }
}
