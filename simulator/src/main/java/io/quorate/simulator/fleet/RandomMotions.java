package io.quorate.simulator.fleet;

import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Draws the motions of a {@link RandomMix}. Those that change who validates take from the fault budget, so they are
 * drawn in steps, between the other parts of the scenario.
 */
final class RandomMotions {
    /** The probability of each kind of motion. */
    private static final double SHARE = 0.3;

    private final SeededRandom random;
    private final List<Long> powers;
    private final FaultBudget budget;
    private final List<Motion> motions = new ArrayList<>();
    private OptionalInt expelled = OptionalInt.empty();

    /** Decides whether the last node is a candidate. Call this before anything else takes from the budget. */
    RandomMotions(long seed, List<Long> powers, FaultBudget budget) {
        this.random = SeededRandom.of(seed, "motions");
        this.powers = powers;
        this.budget = budget;
        int last = powers.size() - 1;
        if (random.happens(SHARE) && budget.tryLeave(last)) {
            motions.add(new Motion.Admit(last));
        }
    }

    /** Decides whether a member is expelled. An honest one then counts as faulty, since its validator is lost. */
    void drawExpulsion(List<ByzantineValidator> byzantine) {
        if (!random.happens(SHARE)) {
            return;
        }
        if (!byzantine.isEmpty()) {
            expelled = OptionalInt.of(random.pick(byzantine).node());
            return;
        }
        int honest = untouched();
        if (budget.tryFail(honest)) {
            expelled = OptionalInt.of(honest);
        }
    }

    /** Draws the other motions, and returns all. They begin early, so that they meet the faults before the horizon. */
    List<Fault> all(long horizonMillis) {
        int raised = untouched();
        Motion.SetParameter parameter = new Motion.SetParameter(
                random.pick(List.of(Motion.Parameter.values())), random.pick(List.of(Motion.End.values())));
        for (Motion motion : List.of(
                new Motion.SetStake(raised, random.between(powers.get(raised) + 1, 2 * powers.get(raised))),
                new Motion.ReplaceOwner(untouched()),
                new Motion.RevokeKey(untouched()),
                new Motion.Upgrade(untouched(), random.between(100L, 3_000L)),
                new Motion.CancelUpgrade(),
                new Motion.ExhaustBudget(
                        untouched(), random.between(2_000L, 16_000L), random.between(1_000L, 5_000L)))) {
            if (random.happens(SHARE)) {
                motions.add(random.below(motions.size() + 1), motion);
            }
        }
        // An expelled member can try little, so it stays for most of the run.
        expelled.ifPresent(node -> motions.add(new Motion.Expel(node)));
        if (motions.isEmpty() || random.happens(2 * SHARE)) {
            // The longest epoch outlasts the run, so no motion may follow it.
            boolean last = parameter.equals(new Motion.SetParameter(Motion.Parameter.EPOCH_DURATION, Motion.End.UPPER));
            motions.add(last ? motions.size() : random.below(motions.size() + 1), parameter);
        }
        List<Fault> faults = new ArrayList<>();
        for (Motion motion : motions) {
            faults.add(new Fault.Governance(faults.size() * horizonMillis / (8L * motions.size()), motion));
        }
        return faults;
    }

    /** A founder that stays honest and in the set, and keeps its disk. The budget always leaves one. */
    private int untouched() {
        return budget.untouched(random).getFirst();
    }
}
