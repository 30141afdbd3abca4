package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Height;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.MotionSteps.Step;
import io.quorate.simulator.scenario.Motion;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;

/** Carries out the motions of a governed chain one after the other, while trespassers try to interfere. */
final class Agenda {
    private static final long POLL_MICROS = 200_000;
    private static final long TRESPASS_MICROS = 500_000;

    /** Time for all motions that are left when the network heals. With the largest Delta, a failed view takes 30 s. */
    private static final long TIMEOUT_MICROS = 900_000_000;

    private final World world;
    private final OwnershipCheck check;
    private final StorageBudgetCheck budgets;
    private final Owners owners;
    private final Trespassers trespassers;
    private final MotionSteps plans;
    private final Deque<Motion> waiting = new ArrayDeque<>();
    private final Deque<Step> steps = new ArrayDeque<>();
    private Height checked = Height.ZERO;
    private boolean finished;

    /** @param outsider a key of no member */
    Agenda(World world, Signer outsider) {
        this.world = world;
        this.check = new OwnershipCheck(world);
        this.budgets = new StorageBudgetCheck(world.genesis());
        this.owners = new Owners(world, check);
        this.trespassers = new Trespassers(world, owners, outsider);
        this.plans = new MotionSteps(world, owners, trespassers);
    }

    MotionSteps plans() {
        return plans;
    }

    /** The motion begins when all before it are done. */
    void add(Motion motion) {
        waiting.add(motion);
    }

    void start() {
        every(POLL_MICROS, this::advance);
        every(TRESPASS_MICROS, () -> trespassers.act(newest().state()));
    }

    private void every(long micros, Runnable action) {
        world.queue().after(micros, () -> {
            if (!finished) {
                action.run();
                every(micros, action);
            }
        });
    }

    private void advance() {
        if (steps.isEmpty() && !waiting.isEmpty()) {
            check.begins(waiting.element());
            steps.addAll(plans.of(waiting.remove()));
        }
        // A node that has lost its power may lack a block that the members have seen.
        while (!steps.isEmpty()
                && isCurrent(newest())
                && steps.element().attempt().advance(newest())) {
            steps.remove();
        }
    }

    private boolean isCurrent(BlockStore chain) {
        return chain.head()
                .filter(head -> !checked.isAfter(head.block().height()))
                .isPresent();
    }

    /** The longest chain of an honest node. */
    private BlockStore newest() {
        return world.honest().stream()
                .map(SimulatedNode::store)
                .max(Comparator.comparing(store -> store.height()))
                .orElseThrow();
    }

    /** A node has committed a block; {@code state} is the one after it. */
    void committed(Commit commit, ReadableState state) {
        if (commit.block().height().isAfter(checked)) {
            checked = commit.block().height();
            commit.next()
                    .ifPresent(start -> world.checker()
                            .epochBegins(
                                    start.epoch(),
                                    EpochRules.after(state, world.application(), world.genesis())
                                            .parameters()));
            check.check(commit.block(), state);
            budgets.check(commit, state);
        }
    }

    /** Runs until all motions are done. Call this when the network has healed. */
    void finish() {
        long end = world.queue().now() + TIMEOUT_MICROS;
        while (!(steps.isEmpty() && waiting.isEmpty()) && !world.hasSeenEnough()) {
            world.queue().step();
            if (world.queue().now() > end && !steps.isEmpty()) {
                throw new Violation(
                        Invariant.GOVERNANCE,
                        "at height " + checked + " the members still wait for "
                                + steps.element().goal());
            }
        }
        finished = true;
    }
}
