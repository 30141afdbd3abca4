package io.quorate.simulator.cluster;

import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.ProgressCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.network.SimulatedNetwork;
import io.quorate.simulator.scenario.Scenario;
import java.util.Optional;

/**
 * A late phase of a run: all nodes are up on a healthy network, and for a few views everything must happen in time.
 */
final class LivenessPhase {
    private static final long VIEWS = 8;
    private static final long VIEWS_OF_LARGE_CLUSTER = 2;
    private static final long CHECK_INTERVAL_MICROS = 1_000;
    private static final long MAX_WAIT_MICROS = 900_000_000;
    /** Tolerance for timers that are rounded to microseconds, and for timers set before a clock was corrected. */
    private static final long SLACK_MICROS = 5_000;

    private final World world;
    private Round lastWait = Round.GENESIS;

    LivenessPhase(World world) {
        this.world = world;
    }

    /** Checks the progress of several views. */
    void run() {
        long left = Run.isLargeCluster(world.scenario()) ? VIEWS_OF_LARGE_CLUSTER : VIEWS;
        while (left > 0 && !world.hasSeenEnough()) {
            awaitAllNodes();
            long begin = world.statistics().views();
            watch(begin + left);
            left -= world.statistics().views() - begin;
        }
    }

    /**
     * Waits until all honest nodes take part. A node restarts when an epoch gives it a new key, and signs nothing after
     * a start until others have reported its earlier votes. A node that was no validator when it started asks for these
     * votes when an epoch makes it one.
     */
    void awaitAllNodes() {
        if (allAreUp()) {
            return;
        }
        long end = world.queue().now() + MAX_WAIT_MICROS;
        while (!allAreBackAt(0)) {
            world.honest().stream()
                    .filter(node -> !node.isRunning() && !node.keys().isReplaced())
                    .findFirst()
                    .ifPresent(node -> {
                        throw new Violation(
                                Invariant.RUNNING, "node " + node.number() + " stopped without an injected fault");
                    });
            stepUntil(end);
        }
        long target = world.checker().height() + 2;
        while (!world.hasSeenEnough() && !allAreBackAt(target)) {
            stepUntil(end);
        }
        lastWait = world.checker().latestRound();
    }

    private boolean allAreBackAt(long height) {
        return world.honest().stream()
                .allMatch(node -> world.mayStayBehind(node)
                        ? node.isRunning()
                        : node.takesPart() && node.store().height().number() >= height);
    }

    /** Returns the round in which it has last ceased to wait for a node. */
    Round lastWait() {
        return lastWait;
    }

    private void stepUntil(long end) {
        world.queue().step();
        if (world.queue().now() > end) {
            throw new Violation(
                    Invariant.LIVENESS,
                    MAX_WAIT_MICROS / 1_000_000 + " s after an honest node stopped, not all are up and at one height");
        }
    }

    boolean allAreUp() {
        return world.honest().stream().allMatch(SimulatedNode::takesPart);
    }

    private void watch(long last) {
        ProgressCheck progressCheck = newProgressCheck();
        for (SimulatedNode node : world.honest()) {
            ReplicaSnapshot snapshot = node.replica().orElseThrow().snapshot();
            progressCheck.watch(
                    snapshot.round(), snapshot.head().height(), world.queue().now());
        }
        world.setProgressCheck(Optional.of(progressCheck));
        boolean complete = true;
        long nextCheck = world.queue().now();
        while (complete && world.statistics().views() < last && !world.hasSeenEnough()) {
            world.queue().step();
            // A late node is still late a moment later. Checking all nodes after each event would take too long.
            if (world.queue().now() >= nextCheck) {
                nextCheck = world.queue().now() + CHECK_INTERVAL_MICROS;
                progressCheck.check(world.queue().now());
                complete = allAreUp();
            }
        }
        world.setProgressCheck(Optional.empty());
    }

    private ProgressCheck newProgressCheck() {
        Scenario scenario = world.scenario();
        long delta = 1_000 * scenario.chain().deltaMillis();
        long delay = SimulatedNetwork.slowestMicros(scenario.conditions().delays())
                + TimelyPhase.computingMicros(scenario)
                + world.sendingMicros();
        // consensus.md, Repair: the vote or status, the request and the certificate; then the block, requested
        // from one peer after the other. A false claim postpones the request by a tick, and a
        // finalization may follow its notarization by two delays.
        long postponed = scenario.faulty().isEmpty() ? 0 : delta / 8 + 4 * delay;
        long entering = 3 * delta / 8 + 3 * delay + postponed + SLACK_MICROS;
        int nodes = scenario.allNodes();
        long finalizing = entering + (nodes + 1) * delta / 2 + (nodes + 2) * delay;
        // Requests are not forwarded, so each node on a path may have to repair before the next one can.
        int hops = world.diameter();
        return new ProgressCheck(hops * entering, hops * finalizing);
    }
}
