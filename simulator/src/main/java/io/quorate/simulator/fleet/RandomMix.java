package io.quorate.simulator.fleet;

import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.plan.PlanSetting;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Derives a random scenario from a seed: members, network, faults, Byzantine behaviors and motions. Every seed draws
 * from all kinds. The Byzantine power is always below a third.
 *
 * <p>A seed may mean another scenario in another build. Tests that need a particular scenario store it.
 */
public final class RandomMix {
    /** Behaviors that a single protocol rule prevents. They are drawn more often. */
    private static final List<BehaviorKind> SUBTLE =
            List.of(BehaviorKind.STALE_PARENT, BehaviorKind.WITHHOLD, BehaviorKind.EQUIVOCATE_TO_ONE);

    private final SeededRandom random;

    /** Half of the scenarios are dense: few nodes, short epochs and short faults, so that more events coincide. */
    private final boolean dense;

    /**
     * In a third of the scenarios the members carry out motions. Most of these wait for an epoch, so epochs are short.
     */
    private final boolean governed;

    private RandomMix(long seed) {
        random = SeededRandom.of(seed, "scenario");
        dense = random.happens(0.5);
        governed = random.happens(1.0 / 3);
    }

    /** The scenario of a seed in a program without applications. */
    public static Scenario of(long seed, long views) {
        return of(seed, views, List.of());
    }

    /**
     * The scenario of a seed, with a number of views before the network heals, and with the faults of applications. A
     * fifth of the seeds give a random plan, and a fifth of the others {@link RandomSabotage}.
     */
    public static Scenario of(long seed, long views, List<SimulationPlugin> plugins) {
        SeededRandom random = SeededRandom.of(seed, "plans");
        if (random.happens(0.2)) {
            return new RandomPlans(random)
                    .plan()
                    .with(PlanSetting.STEADY_PER_SECOND, 0)
                    .scenario(seed);
        }
        Scenario scenario = RandomUplinks.addTo(RandomRepairFaults.addTo(ofFamily(seed, views, plugins)));
        List<Fault> faults = new ArrayList<>(scenario.faults());
        if (!scenario.faulty().isEmpty() && random.happens(0.25)) {
            new RandomPlans(random, List.of()).rules().forEach(rule -> faults.add(new Fault.Move(rule.toString())));
        }
        return scenario.withFaults(faults);
    }

    private static Scenario ofFamily(long seed, long views, List<SimulationPlugin> plugins) {
        if (SeededRandom.of(seed, "family").happens(0.2)) {
            return RandomGraphs.addTo(RandomSabotage.of(seed));
        }
        Scenario base = RandomSignerFaults.addTo(RandomSyncFaults.addTo(new RandomMix(seed).scenario(seed, views)));
        List<Fault> faults = new ArrayList<>(base.faults());
        plugins.forEach(plugin -> faults.addAll(plugin.faults(seed)));
        return RandomGraphs.addTo(base.withFaults(faults));
    }

    private Scenario scenario(long seed, long views) {
        List<Long> powers = powers();
        FaultBudget budget = new FaultBudget(powers);
        Optional<RandomMotions> motions =
                governed ? Optional.of(new RandomMotions(seed, powers, budget)) : Optional.empty();
        // Without Byzantine validators, the budget is left to nodes that lose their disks.
        List<ByzantineValidator> byzantine = random.happens(0.4) ? List.of() : byzantine(powers, budget);
        motions.ifPresent(drawing -> drawing.drawExpulsion(byzantine));
        RandomFaults drawn = new RandomFaults(seed, views, dense, budget);
        List<Fault> faults = new ArrayList<>(drawn.all());
        motions.ifPresent(drawing -> faults.addAll(drawing.all(drawn.horizon())));
        SeededRandom machines = SeededRandom.of(seed, "processors");
        if (machines.happens(0.3)) {
            faults.add(Fault.Processors.of(machines.between(1, 8)));
        }
        if (machines.happens(0.1)) {
            faults.add(new Fault.LongSignatures(machines.pick(RandomSabotage.SIGNATURE_BYTES)));
        }
        // With few transactions blocks are rare, so the run can afford to last until every fault and motion has begun.
        boolean quiet = governed && random.happens(0.5);
        ChainSettings chain = chain();
        return new Scenario(
                seed,
                powers,
                byzantine,
                new Conditions(delays(chain), share(0.35, 0.2), share(0.25, 0.2), share(0.25, 0.1)),
                faults,
                chain,
                quiet
                        ? new ClientLoad(false, random.between(1, 4))
                        : new ClientLoad(false, random.happens(0.05) ? 0 : random.between(2, 60), random.happens(0.7)),
                views,
                quiet ? drawn.horizon() : 0,
                random.happens(0.25) ? 0 : random.between(1L, 20_000L),
                random.happens(0.4));
    }

    private List<Long> powers() {
        int nodes = random.happens(0.05) ? random.between(1, 3) : random.between(4, dense ? 5 : 10);
        long largest = random.happens(0.55) ? 1 : 5;
        // A penalty takes all of a small stake, and only a share of a large one.
        long unit = random.happens(0.5) ? 1 : 100;
        return IntStream.range(0, nodes)
                .mapToObj(node -> unit * random.between(1L, largest))
                .toList();
    }

    private List<ByzantineValidator> byzantine(List<Long> powers, FaultBudget budget) {
        List<Integer> candidates = new ArrayList<>(budget.untouched(random));
        if (dense) {
            // The least powerful first, so that there are as many as possible.
            candidates.sort(Comparator.comparing(powers::get));
        }
        boolean coalition = random.happens(0.3);
        List<BehaviorKind> common = behaviors();
        List<ByzantineValidator> byzantine = new ArrayList<>();
        for (int node : candidates) {
            if (random.happens(0.9) && budget.tryFail(node)) {
                byzantine.add(new ByzantineValidator(node, coalition ? common : behaviors()));
            }
        }
        byzantine.sort(Comparator.comparingInt(ByzantineValidator::node));
        return byzantine;
    }

    private List<BehaviorKind> behaviors() {
        List<BehaviorKind> behaviors = new ArrayList<>();
        do {
            behaviors.add(random.pick(random.happens(0.15) ? SUBTLE : List.of(BehaviorKind.values())));
        } while (random.happens(0.3));
        return behaviors.stream().distinct().toList();
    }

    private ChainSettings chain() {
        if (governed) {
            // A motion restores the first parameters, so these must be in the range that a proposal may set.
            return new ChainSettings(dense ? 100 : 250, random.between(100L, 300L), random.between(1_100L, 1_500L));
        }
        return dense
                ? new ChainSettings(100, random.between(40L, 200L), random.between(300L, 3_000L))
                : new ChainSettings(
                        250,
                        random.happens(0.5) ? 1_000 : random.between(50L, 1_000L),
                        random.between(1_500L, 20_000L));
    }

    private Delays delays(ChainSettings chain) {
        long delta = chain.deltaMillis();
        if (dense && random.happens(0.1)) {
            // consensus.md, Timers: longer than 3 Delta, so that views succeed only after timeouts have grown
            return new Delays(Delays.Kind.UNIFORM, 3_200 * delta, 4_000 * delta);
        }
        if (!dense && random.happens(0.25)) {
            return Delays.WAN;
        }
        return random.happens(0.5)
                ? Delays.LAN
                : new Delays(Delays.Kind.UNIFORM, 1_000, random.between(5_000L, 800 * delta));
    }

    /** With some probability a share of the messages up to a maximum, otherwise 0. */
    private double share(double probability, double maximum) {
        return random.happens(probability) ? random.fraction() * maximum : 0;
    }
}
