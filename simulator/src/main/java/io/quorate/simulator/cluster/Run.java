package io.quorate.simulator.cluster;

import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.PenaltyCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.Costs;
import io.quorate.simulator.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Executes one run. First the scenario's faults happen; then the network heals and all honest nodes must reach the same
 * state.
 */
public final class Run {
    /** Number of blocks that must become final after the network healed. */
    public static final long BLOCKS_AFTER_HEAL = 20;

    private static final long START_SPREAD_MICROS = 20_000;
    private static final long SECOND_MICROS = 1_000_000;
    /** Without a new view for this time there is no quorum, and the network heals early. */
    private static final long STANDSTILL_MICROS = 90 * SECOND_MICROS;

    private static final long CONVERGENCE_MICROS = 900 * SECOND_MICROS;

    /**
     * Minimum time for convergence. Hundreds of views may pass in less time, while a node that is behind learns of them
     * only by statuses, twice a second, and then has to fetch blocks.
     */
    private static final long MIN_CONVERGENCE_MICROS = 10 * SECOND_MICROS;

    /** The same if a node may need a snapshot, and Byzantine servers let its timeouts run out. */
    private static final long MIN_SYNC_MICROS = 90 * SECOND_MICROS;

    private static final long BLOCKS_AFTER_HEAL_IN_LARGE_CLUSTER = 5;

    private final World world;
    private final FaultInjector faultInjector;
    private final PenaltyCheck penaltyCheck;
    private final ForkExamination forkExamination;
    private long heightAtHeal;
    private long viewsAtHeal;

    private Run(Scenario scenario, List<RunObserver> observers, Optional<Costs> costs, ModuleSetup modules) {
        this.world = new World(scenario, observers, chain -> chain, costs, modules);
        this.faultInjector = new FaultInjector(world);
        this.penaltyCheck = new PenaltyCheck(world);
        this.forkExamination = new ForkExamination(world);
    }

    /** Runs a scenario and reports its events. */
    public static RunResult of(Scenario scenario, List<RunObserver> observers) {
        return of(scenario, observers, Optional.empty());
    }

    /** Runs a scenario in which simulated signatures may have costs. */
    public static RunResult of(Scenario scenario, List<RunObserver> observers, Optional<Costs> costs) {
        return execute(new Run(scenario, observers, costs, ModuleSetup.PLATFORM));
    }

    /** Runs a scenario with these modules and applications. */
    public static RunResult of(Scenario scenario, List<RunObserver> observers, ModuleSetup modules) {
        return execute(new Run(scenario, observers, Optional.empty(), modules));
    }

    private static RunResult execute(Run run) {
        Optional<Violation> violation = Optional.empty();
        try {
            run.runWithFaults();
            if (run.world.scenario().onlyTimely().isPresent()) {
                new TimelyPhase(run.world, new LivenessPhase(run.world)).run();
            } else {
                run.converge();
            }
            if (!run.world.hasSeenEnough()) {
                run.checkFinalState();
            }
        } catch (Violation found) {
            violation = run.world.divergence().or(() -> Optional.of(run.mostSignificant(found)));
        }
        return run.outcome(violation);
    }

    /**
     * Looks for further violations after the first one, and returns the more significant one. With too many Byzantine
     * validators, a loss of liveness or agreement is expected, but the other invariants must hold. With a tolerable
     * number, the first violation says most.
     */
    private Violation mostSignificant(Violation found) {
        try {
            if (ForkExamination.isLossOfAgreement(found)) {
                forkExamination.examine(found);
            }
            checkStates();
            penaltyCheck.check();
            return found;
        } catch (Violation worse) {
            boolean first = world.scenario().isTolerable() && worse.invariant() != Invariant.ACCOUNTABLE;
            return first ? found : worse;
        }
    }

    private void runWithFaults() {
        Scenario scenario = world.scenario();
        world.report(observer -> observer.begins(scenario, world));
        boolean large = isLargeCluster(scenario) || world.costs().isPresent();
        long spread = large ? 0 : START_SPREAD_MICROS;
        int number = 0;
        for (SimulatedNode node : world.machines()) {
            world.queue().at(spread * number++ / world.machines().size(), node::start);
        }
        if (large) {
            world.topology().startTogether();
            world.queue().at(0, world.topology()::connectAllNodes);
        }
        faultInjector.plan();
        world.queue().at(START_SPREAD_MICROS, world.clients()::start);
        world.agenda().start();
        long minMicros = 1_000 * scenario.minMillis();
        long lastViews = 0;
        long since = minMicros;
        while ((world.statistics().views() < scenario.views() || world.queue().now() < minMicros)
                && !world.hasSeenEnough()) {
            world.queue().step();
            if (world.statistics().views() != lastViews) {
                lastViews = world.statistics().views();
                since = Math.max(minMicros, world.queue().now());
            } else if (world.queue().now() - since > STANDSTILL_MICROS) {
                return;
            }
        }
    }

    private void converge() {
        faultInjector.heal();
        world.agenda().finish();
        heightAtHeal = world.checker().height();
        viewsAtHeal = world.statistics().views();
        List<SimulatedNode> honest = world.honest();
        // A marker may go to a node that is far behind. That case is wanted.
        List<TransactionId> markers = world.clients().submitMarkers(honest);
        long blocksAfterHeal = blocksAfterHeal(world.scenario());
        long target = heightAtHeal + blocksAfterHeal;
        long maxViews = viewsAtHeal
                + (4 + viewsToGrow()) * blocksAfterHeal
                + 6L * world.scenario().nodes()
                + 40;
        long minMicros = world.scenario().pruning().isPresent() ? MIN_SYNC_MICROS : MIN_CONVERGENCE_MICROS;
        if (world.scenario().has(BehaviorKind.FLOOD)
                && world.scenario().uplinks().isPresent()) {
            // A flood can make the chain grow faster than a slow link carries it to a node that depends on that link.
            minMicros = LinkFlood.DURATION_MICROS + MIN_SYNC_MICROS;
        }
        long healed = world.queue().now();
        long deadline = healed + minMicros;
        while (!hasConverged(target, markers) && !world.hasSeenEnough()) {
            world.queue().step();
            long since = world.queue().now() - healed;
            boolean late =
                    world.statistics().views() > maxViews && world.queue().now() > deadline;
            if (late
                    && honest.stream()
                            .anyMatch(node -> node.sync()
                                    .filter(SimulatedSync::isDownloading)
                                    .isPresent())) {
                // The time of a download depends on the size of the state, not on views. The overall limit still
                // applies.
                deadline = world.queue().now() + minMicros;
                late = false;
            }
            if (late || since > CONVERGENCE_MICROS) {
                throw new Violation(Invariant.LIVENESS, describeProgress(target, markers));
            }
        }
        world.clients().stop();
        penaltyCheck.awaitEvidence();
        penaltyCheck.awaitPenalties();
        LivenessPhase liveness = new LivenessPhase(world);
        TimelyPhase timely = new TimelyPhase(world, liveness);
        if (world.scenario().standIns().isPresent()) {
            // All nodes have caught up, so from here on catch-up must not hide a search that fails.
            world.network().lose(Message.RangeRequest.class::isInstance);
        } else {
            liveness.run();
        }
        timely.run();
    }

    /**
     * Number of blocks that must become final after the network healed: fewer in large clusters, where a view takes
     * many thousands of messages.
     */
    public static long blocksAfterHeal(Scenario scenario) {
        return isLargeCluster(scenario) ? BLOCKS_AFTER_HEAL_IN_LARGE_CLUSTER : BLOCKS_AFTER_HEAL;
    }

    /** Whether the cluster is so large that runs must be shorter. */
    public static boolean isLargeCluster(Scenario scenario) {
        return scenario.nodes() > Topology.LARGE_CLUSTER;
    }

    /**
     * consensus.md, Timers: number of views in an epoch until timeouts are long enough for a network slower than Delta.
     * Timeouts start anew with each epoch, and an epoch may be as short as a block.
     */
    private long viewsToGrow() {
        Scenario scenario = world.scenario();
        long slowest = world.slowestPathMicros() + world.diameter() * world.sendingMicros();
        long views = 0;
        for (long timer = 2_000 * scenario.chain().deltaMillis(); timer < 3 * slowest; timer += timer / 2) {
            views++;
        }
        return views;
    }

    private boolean hasConverged(long target, List<TransactionId> markers) {
        return world.checker().height() >= target
                && world.allHave(target)
                && markers.stream().allMatch(world.checker()::isFinal);
    }

    private String describeProgress(long target, List<TransactionId> markers) {
        long open =
                markers.stream().filter(mark -> !world.checker().isFinal(mark)).count();
        String nodes = world.honest().stream()
                .map(node -> "; node " + node.number() + " at height "
                        + node.store().height() + ", "
                        + node.replica()
                                .map(replica -> describe(replica.snapshot()))
                                .orElse("down"))
                .collect(Collectors.joining());
        return world.statistics().views() - viewsAtHeal + " views and "
                + world.queue().now() / SECOND_MICROS + " s of virtual time: height "
                + world.checker().height() + ", wanted " + target + ", " + open + " transactions of " + markers.size()
                + " are not final" + nodes;
    }

    private static String describe(ReplicaSnapshot snapshot) {
        return "round " + snapshot.round() + ", " + snapshot.phase() + ", "
                + snapshot.waitingFor().text(index -> "validator " + index);
    }

    /**
     * Final checks: compares the stored chains with the reported blocks, the states with their headers, and checks
     * histories and penalties.
     */
    private void checkFinalState() {
        for (SimulatedNode node : world.honest()) {
            Head head = node.store().head().orElseThrow();
            for (long height = Math.max(1, node.store().oldest().number());
                    height <= head.block().height().number();
                    height++) {
                BlockId id =
                        node.store().block(new Height(height)).map(Block::id).orElseThrow();
                if (world.checker().finalBlock(height).filter(id::equals).isEmpty()
                        && height <= world.checker().height()) {
                    throw new Violation(
                            Invariant.AGREEMENT, "node " + node.number() + " holds another block at " + height);
                }
            }
        }
        checkStates();
        world.clients().history().check();
        penaltyCheck.check();
    }

    /** Checks that the state of each node has the root that its latest header names. */
    private void checkStates() {
        for (SimulatedNode node : world.honest()) {
            node.store().head().ifPresent(head -> node.checkRoot(head.block()));
        }
    }

    private RunResult outcome(Optional<Violation> violation) {
        return new RunResult(
                world.scenario(),
                world.statistics().views(),
                world.statistics().views() - viewsAtHeal,
                world.checker().height(),
                heightAtHeal,
                world.checker().transactions(),
                world.statistics().messages(),
                world.statistics().crashes(),
                world.statistics().peerFaults(),
                world.clients().history().answers(),
                world.statistics().accused(),
                penaltyCheck.punished(),
                world.machines().stream()
                        .filter(SimulatedNode::isLost)
                        .map(SimulatedNode::validator)
                        .toList(),
                world.queue().now(),
                violation,
                forkExamination.result(),
                world.statistics().fingerprint());
    }
}
