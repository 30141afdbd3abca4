package io.quorate.simulator.cluster;

import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The last phase of a run. The network has healed and all honest nodes are up, while the Byzantine validators go on. A client writes
 * through one honest node after another. Each write must be final within the {@link WriteBound}, and no view may be lost in a run
 * without faults (simulation.md, Invariants).
 */
final class TimelyPhase {
    /** consensus.md, Timers and Idle: the longest block interval and the longest view timer are shorter together. */
    private static final long LONGEST_VIEW_MICROS = 200_000_000;

    /** The views in which the timers, and what the nodes know of each other, may still stem from earlier faults. */
    private static final int SETTLING_VIEWS = 10;

    private static final int MIN_WRITES = 3;

    /** A restart comes within this time after a write, so that it hits any of the write's steps. */
    private static final long RESTART_SPREAD_MICROS = 300_000;

    /** Against an attack on honest leaders, the writes go on until this many whole epochs were judged. */
    private static final int SABOTAGED_EPOCHS = 1;

    private final World world;
    private final Scenario scenario;
    private final LivenessPhase liveness;
    private final SeededRandom random;
    /** Present if the run consists of this phase alone, as that of a plan does. */
    private final Optional<Fault.OnlyTimely> onlyTimely;

    private final WriteBound bound;
    private int restartsLeft;
    private long restartedBy;

    /** The first round since which all honest validators have been running. */
    private Round timelySince;

    private long crashesBefore;

    /** Call this when the network has healed, and all nodes have caught up. */
    TimelyPhase(World world, LivenessPhase liveness) {
        this.world = world;
        this.scenario = world.scenario();
        this.liveness = liveness;
        this.random = SeededRandom.of(scenario.seed(), "timely phase");
        this.onlyTimely = scenario.onlyTimely();
        this.bound = new WriteBound(world);
        this.restartsLeft = scenario.restarts();
        this.timelySince =
                onlyTimely.isPresent() ? Round.GENESIS : world.checker().latestRound();
        this.crashesBefore = world.statistics().crashes();
    }

    /** The time in which an honest node verifies and executes a full block, while another of its threads is busy. */
    static long computingMicros(Scenario scenario) {
        return scenario.processors()
                .map(each -> ValidatorKeys.MAX_BLOCK_TRANSACTIONS
                        * microsPerWrite(scenario)
                        * Math.max(2, each.cores())
                        / each.cores())
                .orElse(0L);
    }

    /** The time in which one core verifies and executes a write. */
    static long microsPerWrite(Scenario scenario) {
        return scenario.processors()
                .map(each -> each.signatureMicros() + VirtualCores.WORK_OF_A_WRITE * each.nanosPerWorkUnit() / 1_000)
                .orElse(0L);
    }

    void run() {
        if (world.honest().isEmpty() || (scenario.standIns().isPresent() && isNetworkSlow()) || world.hasSeenEnough()) {
            return;
        }
        boolean sabotaged = scenario.standIns().isEmpty()
                && onlyTimely.isEmpty()
                && Stream.of(
                                BehaviorKind.SABOTAGE,
                                BehaviorKind.FLOOD,
                                BehaviorKind.OUTWAIT,
                                BehaviorKind.MISNAME,
                                BehaviorKind.WHISPER)
                        .anyMatch(scenario::has);
        world.beginTimelyPhase();
        int minWrites = Run.isLargeCluster(scenario) ? 1 : MIN_WRITES;
        if (scenario.standIns().isPresent()) {
            // With four validators, each leader then has a turn.
            minWrites *= 2;
        } else if (Stream.of(BehaviorKind.values())
                .filter(BehaviorKind::withholdsParents)
                .anyMatch(scenario::has)) {
            // These strike in every turn, so a few turns of each validator show as much as an epoch.
            minWrites *= scenario.nodes();
        }
        long lastView = onlyTimely
                .map(timely -> world.statistics().views() + timely.views())
                .orElse(0L);
        Standings standings = new Standings(world);
        int steadyPerSecond = onlyTimely.map(Fault.OnlyTimely::steadyPerSecond).orElse(0);
        long loadEnds = world.queue().now() + (steadyPerSecond > 0 ? SteadyLoad.DURATION_MICROS : 0);
        world.clients().steadyLoad().start(steadyPerSecond);
        if (onlyTimely.isEmpty()) {
            bound.inheritTimers();
        } else {
            new PaceCheck(world, bound).start();
        }
        for (int writes = 0;
                (writes < minWrites
                                || world.statistics().views() < lastView
                                || restartsLeft > 0
                                || world.queue().now() < loadEnds
                                || (sabotaged && standings.epochsBegun() <= SABOTAGED_EPOCHS))
                        && !world.hasSeenEnough();
                writes++) {
            liveness.awaitAllNodes();
            pause(lastView);
            write(
                    random.pick(world.honest().stream()
                            .filter(node -> !node.hasFullDisk())
                            .toList()),
                    standings);
            standings.check();
            checkViews();
        }
        world.clients().steadyLoad().check();
    }

    /** On such a network views fail while the timers grow, so their number says nothing about the stand-ins. */
    private boolean isNetworkSlow() {
        return 3 * world.slowestPathMicros() > deltaMicros()
                || world.diameter() * world.sendingMicros() > deltaMicros();
    }

    /** The client of a plan waits no longer than the run lasts. Half of its writes then come at the worst moment. */
    private void pause(long lastView) {
        boolean isPlan = onlyTimely.isPresent();
        runUntil(
                world.queue().now() + random.below(longestPauseMicros()),
                () -> isPlan && world.statistics().views() >= lastView);
        if (isPlan && !scenario.faulty().isEmpty() && random.happens(0.5)) {
            runUntil(
                    world.queue().now()
                            + 1_000L * scenario.nodes() * scenario.chain().blockIntervalMillis(),
                    this::isLeaderFaulty);
        }
    }

    private boolean isLeaderFaulty() {
        return !world.checker().leadersFrom(world.checker().latestRound()).values().stream()
                .allMatch(scenario::isHonest);
    }

    /** The attack on the next leader needs a chain that is quiet for a few block intervals. */
    private long longestPauseMicros() {
        return onlyTimely
                .map(timely -> 1_000 * timely.pauseMillis())
                .orElse(
                        scenario.has(BehaviorKind.OUTWAIT)
                                ? 20_000 * scenario.chain().blockIntervalMillis()
                                : deltaMicros());
    }

    private long deltaMicros() {
        return 1_000 * scenario.chain().deltaMillis();
    }

    private void write(SimulatedNode node, Standings standings) {
        long crashes = world.statistics().crashes();
        boolean allWereUp = liveness.allAreUp();
        Round first = node.replica().map(Replica::round).orElse(Round.GENESIS);
        TransactionId write = world.clients().submitProbe(node);
        if (restartsLeft > 0) {
            restartsLeft--;
            restartAnother(node);
        }
        Optional<String> exceeded =
                scenario.standIns().isPresent() ? awaitViews(write, first) : awaitBound(write, node);
        runUntil(restartedBy, () -> world.queue().now() >= restartedBy);
        boolean wasDown = !allWereUp || crashes != world.statistics().crashes() || !liveness.allAreUp();
        if (wasDown) {
            standings.excuseEpoch();
        }
        // Outside a plan, a node restarts when an epoch gives it a new key, and may lose the write with its mempool.
        if (exceeded.isPresent() && !world.hasSeenEnough() && (!wasDown || onlyTimely.isPresent())) {
            throw new Violation(
                    Invariant.TIMELY_FINALITY,
                    "a write through node " + node.number() + " in round " + first + " is not final after "
                            + exceeded.get());
        }
    }

    private void restartAnother(SimulatedNode writer) {
        List<SimulatedNode> others =
                world.honest().stream().filter(other -> !other.equals(writer)).toList();
        // A node with a slow step has the most trouble to catch up.
        List<SimulatedNode> slow =
                others.stream().filter(world::blocksReplicaOf).toList();
        SimulatedNode node = random.pick(slow.isEmpty() ? others : slow);
        long at = world.queue().now() + random.below(RESTART_SPREAD_MICROS);
        world.queue().at(at, () -> node.kill(false, Duration.ofMillis(scenario.downMillis()), "is restarted"));
        restartedBy = at + 1_000 * scenario.downMillis() + 1;
    }

    /** Waits until a write is final on a node, or on any if that node is too slow to follow. Returns the bound if that is exceeded. */
    private Optional<String> awaitBound(TransactionId write, SimulatedNode node) {
        long begin = world.queue().now();
        BooleanSupplier isFinal = world.mayStayBehind(node)
                ? () -> world.checker().isFinal(write)
                : () -> node.store().locate(write).isPresent();
        bound.allowForLag();
        long allowed = 0;
        while (allowed < bound.micros() && !isFinal.getAsBoolean()) {
            allowed = bound.micros();
            runUntil(begin + allowed, isFinal);
            if (restartsLeft < scenario.restarts() && scenario.slowStep().isPresent()) {
                bound.inheritTimers();
            }
        }
        world.report(observer -> observer.wrote(world.queue().now() - begin, bound.micros()));
        return isFinal.getAsBoolean() ? Optional.empty() : Optional.of(allowed / 1_000 + " ms");
    }

    /** The same for the bound that holds whatever the heuristics answer, and for any honest node (consensus.md, Fallback). */
    private Optional<String> awaitViews(TransactionId write, Round first) {
        BooleanSupplier isFinal = () -> world.checker().isFinal(write);
        int allowed = 2 * (scenario.nodes() + 4);
        while (!isFinal.getAsBoolean() && !world.hasSeenEnough()) {
            long views = world.statistics().views();
            if (world.checker().leadersFrom(first).values().stream()
                            .filter(scenario::isHonest)
                            .count()
                    > allowed) {
                return Optional.of(allowed + " views of honest leaders");
            }
            BooleanSupplier hasMoved =
                    () -> isFinal.getAsBoolean() || world.statistics().views() > views;
            runUntil(world.queue().now() + LONGEST_VIEW_MICROS, hasMoved);
            if (!hasMoved.getAsBoolean()) {
                return Optional.of("a view that does not end");
            }
        }
        return Optional.empty();
    }

    private void runUntil(long micros, BooleanSupplier done) {
        world.queue().at(micros, () -> {});
        while (world.queue().now() < micros && !done.getAsBoolean() && !world.hasSeenEnough()) {
            world.queue().step();
        }
    }

    private void checkViews() {
        if (crashesBefore != world.statistics().crashes() || !liveness.allAreUp()) {
            crashesBefore = world.statistics().crashes();
            timelySince = world.checker().latestRound();
        }
        if (liveness.lastWait().isAfter(timelySince)) {
            timelySince = liveness.lastWait();
        }
        if (scenario.standIns().isPresent() || !world.isFaultFree()) {
            return;
        }
        world.checker()
                .firstLostView(timelySince, SETTLING_VIEWS, leader -> true)
                .ifPresent(round -> {
                    throw new Violation(
                            Invariant.NO_SPURIOUS_TIMEOUT,
                            "round " + round + " is nullified, and the network has been timely since round "
                                    + timelySince);
                });
    }
}
