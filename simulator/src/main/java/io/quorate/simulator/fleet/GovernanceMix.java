package io.quorate.simulator.fleet;

import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Derives from a seed a scenario in which members govern their chain amid the faults of a {@link RandomMix}. Each has a
 * motion of every kind, and takes one parameter to both ends of its range: eight consecutive seeds take all parameters.
 */
public final class GovernanceMix {
    private static final int NODES = 5;
    private static final int CANDIDATE = NODES - 1;
    private static final long STAKE = 100;

    private GovernanceMix() {}

    /** The scenario of a seed. The network heals after a number of views, but not before all faults have begun. */
    public static Scenario of(long seed, long views) {
        SeededRandom random = SeededRandom.of(seed, "governance");
        List<Long> powers = Collections.nCopies(NODES, STAKE);
        FaultBudget budget = new FaultBudget(powers);
        // The member to be expelled is the one fault that the founders tolerate, even if it is honest.
        int expelled = random.below(CANDIDATE);
        boolean byzantine = random.happens(0.75);
        if (!budget.tryLeave(CANDIDATE) || !budget.tryFail(expelled)) {
            throw new IllegalStateException("four founders tolerate one fault");
        }
        RandomFaults drawn = new RandomFaults(seed, views, true, budget);
        List<Fault> faults = new ArrayList<>(drawn.all());
        List<Motion> motions = motions(seed, random, expelled);
        for (int i = 0; i < motions.size(); i++) {
            faults.add(new Fault.Governance(i * drawn.horizon() / (2L * motions.size()), motions.get(i)));
        }
        return RandomSyncFaults.addTo(new Scenario(
                seed,
                powers,
                byzantine ? List.of(new ByzantineValidator(expelled, behaviors(random))) : List.of(),
                new Conditions(
                        new Delays(Delays.Kind.UNIFORM, 1_000, random.between(5_000L, 60_000L)),
                        random.happens(0.35) ? random.fraction() / 10 : 0,
                        random.happens(0.25) ? random.fraction() / 5 : 0,
                        0),
                faults,
                new ChainSettings(100, random.between(150L, 300L), random.between(1_100L, 1_500L)),
                new ClientLoad(false, random.between(1, 4), true),
                views,
                drawn.horizon(),
                random.happens(0.25) ? 0 : random.between(1L, 20_000L),
                false));
    }

    private static List<BehaviorKind> behaviors(SeededRandom random) {
        return List.of(random.pick(List.of(BehaviorKind.values())));
    }

    private static List<Motion> motions(long seed, SeededRandom random, int expelled) {
        List<Integer> staying = new ArrayList<>(List.of(0, 1, 2, 3));
        staying.remove(Integer.valueOf(expelled));
        List<Motion.Parameter> all = List.of(Motion.Parameter.values());
        Motion.Parameter parameter = all.get(Math.floorMod(seed, all.size()));
        List<Motion> motions = new ArrayList<>();
        for (Motion motion : List.of(
                new Motion.Admit(CANDIDATE),
                new Motion.SetStake(random.pick(staying), random.between(STAKE + 1, 2 * STAKE)),
                new Motion.ReplaceOwner(random.pick(staying)),
                new Motion.RevokeKey(random.pick(staying)),
                new Motion.Upgrade(random.pick(staying), random.between(100L, 3_000L)),
                new Motion.CancelUpgrade(),
                new Motion.ExhaustBudget(
                        random.pick(staying), random.between(2_000L, 16_000L), random.between(1_000L, 5_000L)),
                new Motion.SetParameter(parameter, Motion.End.LOWER))) {
            motions.add(random.below(motions.size() + 1), motion);
        }
        // An expelled member can try little, so it stays for most of the run.
        motions.add(motions.size() - random.below(3), new Motion.Expel(expelled));
        int place = parameter == Motion.Parameter.EPOCH_DURATION ? motions.size() : random.below(motions.size());
        motions.add(place, new Motion.SetParameter(parameter, Motion.End.UPPER));
        return motions;
    }
}
