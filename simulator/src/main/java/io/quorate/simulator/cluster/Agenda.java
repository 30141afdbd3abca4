package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.OwnershipCheck;
import io.quorate.simulator.check.StorageBudgetCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.cluster.MotionSteps.Step;
import io.quorate.simulator.scenario.Motion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Carries out what takes the members several transactions, and checks each final block for what nobody decided. Motions
 * follow one another, while trespassers try to interfere. Errands, such as the registration of instances, run beside
 * them.
 */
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
    /** The steps that admit members without a node. They do not wait for the motions, which may take many epochs. */
    private final Deque<Step> admissions = new ArrayDeque<>();

    /** The remaining steps of each errand. Unlike a motion, an errand need not be done when the run ends. */
    private final List<Deque<Step>> errands = new ArrayList<>();

    private final Set<BlockId> endsOfEpochs = new TreeSet<>();

    private Height checked = Height.ZERO;
    private boolean finished;

    /** @param outsider a key of no member */
    Agenda(World world, Signer outsider, StorageBudgetCheck budgets) {
        this.world = world;
        this.check = new OwnershipCheck(world);
        this.budgets = budgets;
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

    /** Begins steps that admit the senders of a workload. The run waits for them. */
    void addAdmission(List<Step> admission) {
        admissions.addAll(admission);
        advance(admissions);
    }

    /** Begins an errand at once. */
    void addErrand(List<Step> errand) {
        Deque<Step> remaining = new ArrayDeque<>(errand);
        errands.add(remaining);
        advance(remaining);
    }

    /**
     * An owner takes its validator out of the set. It returns at a time in milliseconds, or as soon after as it can.
     */
    void leave(int node, long untilMillis) {
        check.leaves(node);
        addErrand(plans.leaveAndReturn(node, untilMillis));
    }

    void start() {
        every(POLL_MICROS, this::advance);
        if (world.hasMotions()) {
            every(TRESPASS_MICROS, () -> currentChain().ifPresent(chain -> trespassers.act(chain.state())));
        }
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
        advance(steps);
        advance(admissions);
        errands.forEach(this::advance);
        errands.removeIf(Deque::isEmpty);
    }

    private void advance(Deque<Step> remaining) {
        while (!remaining.isEmpty()
                && currentChain().filter(remaining.element().attempt()::advance).isPresent()) {
            remaining.remove();
        }
    }

    /**
     * The longest chain of an honest node. Empty if, after a power loss, it lacks a block that the members have seen.
     */
    Optional<MemoryBlockStore> currentChain() {
        return world.honest().stream()
                .map(SimulatedNode::store)
                .max(Comparator.comparing(chain -> chain.height()))
                .filter(chain -> chain.head().isPresent() && !checked.isAfter(chain.height()));
    }

    /** An honest node has committed a block; {@code state} is the one after it. */
    void committed(Commit commit, ReadableState state) {
        // A validator that is a quorum alone may lose a block before anybody has seen it, and end the epoch with
        // another. The first node that commits a block sets the parameters with which the others must agree.
        commit.next()
                .filter(any -> endsOfEpochs.add(commit.block().id()))
                .ifPresent(start -> world.checker()
                        .epochBegins(
                                start.epoch(),
                                EpochRules.after(state, world.application(), world.genesis())
                                        .parameters()));
        if (commit.block().height().isAfter(checked)) {
            checked = commit.block().height();
            check.check(commit.block(), state);
            budgets.check(commit, state);
            world.report(observer -> observer.committed(commit, state));
        }
    }

    /** Whether the members have something to do that the run waits for. */
    private boolean isBusy() {
        return !steps.isEmpty() || !waiting.isEmpty() || !admissions.isEmpty();
    }

    /** Runs until all motions are done. Call this when the network has healed. */
    void finish() {
        long end = world.queue().now() + TIMEOUT_MICROS;
        world.clients().setSlow(true);
        while (isBusy() && !world.hasSeenEnough()) {
            world.queue().step();
            if (world.queue().now() > end && !(steps.isEmpty() && admissions.isEmpty())) {
                throw new Violation(
                        Invariant.GOVERNANCE,
                        "at height " + checked + " the members still wait for "
                                + (steps.isEmpty() ? admissions : steps)
                                        .element()
                                        .goal());
            }
        }
        world.clients().setSlow(false);
        finished = true;
    }
}
