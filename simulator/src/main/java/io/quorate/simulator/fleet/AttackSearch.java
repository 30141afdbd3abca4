package io.quorate.simulator.fleet;

import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.plan.PlanSetting;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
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
    private static final double NEW_PLANS = 0.3;
    private static final int FURTHER_SEEDS = 4;
    private static final int SEEDS_PER_STEP = 3;
    private static final int MAX_CONTROLS = 1_000;

    /** The share of a plan's score that each of its rules must contribute. */
    private static final double PRICE_OF_A_RULE = 0.01;

    /** The measures that no check limits only lead to the others. */
    private static final List<Harm.Measure> PURSUED = List.of(
            Harm.Measure.WRITE,
            Harm.Measure.WRITE,
            Harm.Measure.LOST_VIEWS,
            Harm.Measure.LOST_VIEWS,
            Harm.Measure.TIMER,
            Harm.Measure.TIMER,
            Harm.Measure.DRIFT,
            Harm.Measure.LAG,
            Harm.Measure.REFUSALS,
            Harm.Measure.COST);

    private final SeededRandom random;
    private final RandomPlans plans;
    private final BiFunction<Scenario, RunObserver, Optional<Violation>> run;
    private final Map<PlanSetting, Long> fixed;

    private final Map<String, Harm> controls = new ConcurrentSkipListMap<>();

    // guarded by this
    private final Map<Harm.Measure, List<Scored>> best = new EnumMap<>(Harm.Measure.class);
    private long runs;

    private record Trial(Plan plan, long seed) {}

    private record Failure(Plan plan, long seed, Violation violation) {}

    /** A plan, and how much harm it did with a seed. */
    public record Scored(Plan plan, long seed, double score) {}

    /**
     * A plan that breaks a check with a seed. The rules and settings that this does not need are left out.
     *
     * @param repeated on how many of {@code tried} further seeds it breaks that check too
     */
    public record Find(Plan plan, long seed, Violation violation, long repeated, int tried) {}

    /**
     * Creates a search that has run no plan yet.
     *
     * @param known the attacks from which it borrows rules
     * @param fixed the settings that every plan has, unless a failure does not need them
     * @param run runs a scenario with an observer, and returns the check that it breaks
     */
    public AttackSearch(
            long seed,
            List<List<Rule>> known,
            Map<PlanSetting, Long> fixed,
            BiFunction<Scenario, RunObserver, Optional<Violation>> run) {
        this.fixed = new TreeMap<>(fixed);
        this.random = SeededRandom.of(seed, "search");
        this.plans = new RandomPlans(random, known);
        this.run = run;
    }

    /** Runs plans on {@code jobs} threads while the condition holds. Both functions are called on those threads. */
    public void run(int jobs, BooleanSupplier keepRunning, Consumer<Find> found) throws InterruptedException {
        ParallelRuns.repeat(jobs, keepRunning, () -> tryNext().ifPresent(found));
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
        Trial next = draw();
        Scenario scenario = next.plan().scenario(next.seed());
        Harm harm = new Harm(scenario, true);
        Optional<Violation> violation = run.apply(scenario, harm);
        if (violation.isEmpty()) {
            if (!harm.hasSlowStep() && !harm.hasSteadyLoad()) {
                harm.compareWith(control(next));
            }
            keep(next, harm);
        }
        return violation.map(first -> confirm(shrink(new Failure(next.plan(), next.seed(), first))));
    }

    /** Most plans have the settings of an earlier one, and share its run without the attack. */
    private Harm control(Trial tried) {
        Plan calm = tried.plan().withoutAttack();
        Optional<Harm> known = Optional.ofNullable(controls.get(calm.toString()));
        return known.orElseGet(() -> {
            Scenario scenario = calm.scenario(tried.seed());
            Harm harm = new Harm(scenario, true);
            var _ = run.apply(scenario, harm);
            if (controls.size() >= MAX_CONTROLS) {
                controls.clear();
            }
            controls.put(calm.toString(), harm);
            return harm;
        });
    }

    private synchronized Trial draw() {
        long seed = random.below(1_000_000_000L);
        if (++runs <= FIRST_PLANS || best.isEmpty() || random.happens(NEW_PLANS)) {
            return new Trial(withFixed(plans.plan()), seed);
        }
        Plan plan = kept();
        do {
            plan = plans.changed(plan, kept());
        } while (random.happens(0.4));
        return new Trial(withFixed(plan), seed);
    }

    private Plan withFixed(Plan plan) {
        Map<PlanSetting, Long> settings = new EnumMap<>(PlanSetting.class);
        settings.putAll(plan.settings());
        settings.putAll(fixed);
        return new Plan(settings, plan.behaviors(), plan.rules());
    }

    /** Returns one of the kept plans, and the more harmful ones more often. */
    @SuppressWarnings("DistinctVarargsChecker") // these are two draws
    private Plan kept() {
        List<Scored> kept =
                best.getOrDefault(random.pick(PURSUED), Objects.requireNonNull(best.get(Harm.Measure.WRITE)));
        return kept.get(Math.min(random.below(kept.size()), random.below(kept.size())))
                .plan();
    }

    private synchronized void keep(Trial tried, Harm harm) {
        for (Harm.Measure measure : Harm.Measure.values()) {
            if (measure != Harm.Measure.WRITE && harm.hasSlowStep()) {
                // A slow step loses views and makes nodes lag by itself, and would displace every plan that does so by
                // its rules.
                continue;
            }
            if (harm.of(measure) == 0 && measure != Harm.Measure.WRITE) {
                continue;
            }
            List<Scored> kept = best.computeIfAbsent(measure, first -> new ArrayList<>());
            kept.add(0, new Scored(tried.plan(), tried.seed(), harm.of(measure)));
            kept.sort(Comparator.comparingDouble(AttackSearch::fitness).reversed());
            if (kept.size() > KEPT_PER_MEASURE) {
                kept.remove(KEPT_PER_MEASURE);
            }
        }
    }

    /** Rules that add no harm would pile up, slow the runs down, and absorb most changes. */
    private static double fitness(Scored scored) {
        return scored.score()
                - PRICE_OF_A_RULE
                        * Math.abs(scored.score())
                        * scored.plan().rules().size();
    }

    private Failure shrink(Failure found) {
        Failure least = found;
        for (int at = found.plan().rules().size() - 1; at >= 0; at--) {
            List<Rule> fewer = new ArrayList<>(least.plan().rules());
            fewer.remove(at);
            least = prefer(least.plan().withRules(fewer), least);
        }
        for (PlanSetting setting : found.plan().settings().keySet()) {
            least = prefer(least.plan().with(setting, setting.samples().getFirst()), least);
        }
        return prefer(new Plan(least.plan().settings(), List.of(), least.plan().rules()), least);
    }

    /** Any change of a plan shifts the random choices of its run, so a smaller plan gets a few seeds to fail with. */
    private Failure prefer(Plan smaller, Failure known) {
        for (int step = 0; step < SEEDS_PER_STEP && !smaller.equals(known.plan()); step++) {
            Optional<Failure> failure = repeat(known, smaller, known.seed() + step);
            if (failure.isPresent()) {
                return failure.get();
            }
        }
        return known;
    }

    private Find confirm(Failure failure) {
        long repeated = LongStream.rangeClosed(failure.seed() + 1, failure.seed() + FURTHER_SEEDS)
                .filter(seed -> repeat(failure, failure.plan(), seed).isPresent())
                .count();
        return new Find(failure.plan(), failure.seed(), failure.violation(), repeated, FURTHER_SEEDS);
    }

    /** Runs a plan, and returns its failure if it breaks the same check. */
    private Optional<Failure> repeat(Failure known, Plan plan, long seed) {
        Scenario scenario = plan.scenario(seed);
        return run.apply(scenario, new Harm(scenario, true))
                .filter(found -> found.invariant().equals(known.violation().invariant()))
                .map(found -> new Failure(plan, seed, found));
    }
}
