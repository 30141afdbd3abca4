package io.quorate.simulator.cluster;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.protocol.consensus.SearchTimes;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The last phase of a run. The network is timely and all honest nodes are up, while the Byzantine validators go on. A
 * client writes through one honest node after another. Each write must be final there within a bound, no honest
 * leader may lose a view, and no honest validator reputation in an epoch that lies within the phase (simulation.md, Invariants).
 */
final class TimelyPhase {
    /**
     * The Deltas for the view in which a write arrives, for its own view, and for a further one that makes it final.
     */
    private static final long BASE_DELTAS = 6;

    /** The view timer with its overtime. The others then follow into the next view, which takes one more Delta for each hop. */
    private static final long VIEW_TIMER_DELTAS = 5;

    /** The allowance that one faulty leader can cause for another's view. None is longer. */
    private static final long DELTAS_AFTER_A_NULLIFIED_VIEW = 12;

    /** consensus.md, Timers and Idle: the block interval, the allowance, the view timer and its overtime are shorter together. */
    private static final long LONGEST_VIEW_MICROS = 60_000_000;

    /** The views in which the timers, and what the nodes know of each other, may still stem from earlier faults. */
    private static final int SETTLING_VIEWS = 10;

    private static final int MIN_WRITES = 3;

    /** A late write is reported only at the end, so that it does not hide a loss of reputation, or after this many. */
    private static final int MAX_LATE_WRITES = 30;

    /** Against an attack on honest leaders, the writes go on until this many whole epochs were judged. */
    private static final int SABOTAGED_EPOCHS = 1;

    private final World world;
    private final Scenario scenario;
    private final LivenessPhase liveness;
    private final SeededRandom random;
    /** Present if the run consists of this phase alone, as that of a plan does. */
    private final Optional<Fault.OnlyTimely> onlyTimely;

    /** The reputation of each honest validator at the start of the current epoch, if that began during the phase. */
    private final Map<Integer, Integer> reputations = new TreeMap<>();

    private final List<String> lateWrites = new ArrayList<>();
    private Epoch epoch = Epoch.ZERO;
    private int epochsBegun;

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
        this.timelySince =
                onlyTimely.isPresent() ? Round.GENESIS : world.checker().latestRound();
        this.crashesBefore = world.statistics().crashes();
    }

    /** The time in which an honest node verifies and executes a full block, while another of its threads is busy. */
    static long computingMicros(Scenario scenario) {
        return scenario.processors()
                .map(each -> ValidatorKeys.MAX_BLOCK_TRANSACTIONS
                        * (each.signatureMicros() + VirtualCores.WORK_OF_A_WRITE * each.nanosPerWorkUnit() / 1_000)
                        * Math.max(2, each.cores())
                        / each.cores())
                .orElse(0L);
    }

    void run() {
        // The network is timely if Delta leaves room for three messages from end to end (consensus.md, Words), and if a
        // block reaches all within Delta (guarantees.md, Resources).
        if (world.honest().isEmpty()
                || 3 * world.slowestPathMicros() > deltaMicros()
                || world.diameter() * world.sendingMicros() > deltaMicros()
                || world.hasSeenEnough()) {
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
        epoch = currentEpoch().epoch();
        for (int writes = 0;
                (writes < minWrites
                                || world.statistics().views() < lastView
                                || (sabotaged && epochsBegun <= SABOTAGED_EPOCHS))
                        && !world.hasSeenEnough();
                writes++) {
            liveness.awaitAllNodes();
            pause(lastView);
            write(random.pick(world.honest()));
            if (lateWrites.size() == MAX_LATE_WRITES) {
                break;
            }
        }
        if (!lateWrites.isEmpty()) {
            throw new Violation(Invariant.TIMELY_FINALITY, lateWrites.get(0));
        }
    }

    /** The client of a plan waits no longer than the run lasts. Half of its writes then come at the worst moment. */
    private void pause(long lastView) {
        boolean isPlan = onlyTimely.isPresent();
        runUntil(
                world.queue().now() + random.below(longestPauseMicros()),
                () -> isPlan && world.statistics().views() >= lastView);
        if (isPlan && random.happens(0.5)) {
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

    private MemoryBlockStore chain() {
        return world.honest().get(0).store();
    }

    private BlockStore.EpochStart currentEpoch() {
        return chain().head().orElseThrow().epoch();
    }

    private void write(SimulatedNode node) {
        long crashes = world.statistics().crashes();
        boolean allWereUp = liveness.allAreUp();
        Round first = node.replica().map(Replica::round).orElse(Round.GENESIS);
        TransactionId write = world.clients().submitProbe(node);
        Optional<String> exceeded =
                scenario.standIns().isPresent() ? awaitViews(write, first) : awaitDeltas(write, first, node);
        if (!allWereUp || crashes != world.statistics().crashes() || !liveness.allAreUp()) {
            // A node restarts when an epoch gives it a new key, and then neither this write nor this epoch says
            // anything.
            reputations.clear();
        } else if (exceeded.isPresent() && !world.hasSeenEnough()) {
            lateWrites.add("a write through node " + node.number() + " in round " + first + " is not final after "
                    + exceeded.get());
        }
        checkReputations();
        checkViews();
    }

    /** Waits until a write is final on a node. Returns the bound if that is exceeded. */
    private Optional<String> awaitDeltas(TransactionId write, Round first, SimulatedNode node) {
        long begin = world.queue().now();
        Height head = chain().height();
        BooleanSupplier isFinal = () -> node.store().locate(write).isPresent();
        long deltas = 0;
        for (long allowed = allowedDeltas(first, head);
                allowed > deltas && !isFinal.getAsBoolean();
                allowed = allowedDeltas(first, head)) {
            deltas = allowed;
            runUntil(begin + deltas * deltaMicros(), isFinal);
        }
        long bound = Math.max(deltas, allowedDeltas(first, head)) * deltaMicros();
        world.report(observer -> observer.wrote(world.queue().now() - begin, bound));
        return isFinal.getAsBoolean() ? Optional.empty() : Optional.of(deltas + " Deltas");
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

    /**
     * Each view of a faulty leader adds to the bound, until a few honest leaders have had their turns. From the third
     * such view on, each adds half as much again as the one before (consensus.md, Timers).
     */
    private long allowedDeltas(Round first, Height head) {
        // Each of the three views may send a full block.
        double deltas = BASE_DELTAS + 3.0 * world.diameter() * world.sendingMicros() / deltaMicros();
        boolean severalFaulty = scenario.allNodes() - world.honest().size() > 1;
        int hops = world.diameter();
        // The timers of a faulty leader's view wait for the allowance, as all timers do.
        double searchDeltas = SearchTimes.untilAsked(Duration.ofSeconds(1), scenario.nodes() - 1)
                        .toMillis()
                / 1e3;
        double answerDeltas = SearchTimes.answer(
                                Duration.ofSeconds(1),
                                longestBodySince(head),
                                world.genesis().limits())
                        .toMillis()
                / 1e3;
        int faultyViews = 0;
        int honestViews = 0;
        boolean hasEpochEnded = false;
        for (Map.Entry<Round, Integer> view : world.checker().leadersFrom(first).entrySet()) {
            int leader = view.getValue();
            if (!hasEpochEnded && view.getKey().epoch().isAfter(first.epoch())) {
                // The views that end an epoch repeat its last block, and so had no room for the write.
                hasEpochEnded = true;
                honestViews = 0;
            } else if (honestViews == 3) {
                break;
            }
            if (!scenario.isHonest(leader) || world.machine(leader).isLost()) {
                // Such a leader can propose a full block, which the next leader gets only when the others have it.
                deltas += (1.0 + hops) * (computingMicros(scenario) + world.sendingMicros()) / deltaMicros();
                deltas += severalFaulty ? DELTAS_AFTER_A_NULLIFIED_VIEW : searchDeltas + answerDeltas;
                deltas += (VIEW_TIMER_DELTAS + hops) * Math.pow(1.5, Math.max(0, faultyViews++ - 1));
            } else {
                honestViews++;
            }
        }
        return (long) deltas;
    }

    /** guarantees.md, Progress under attack: a long block of any leader takes time to send, and lengthens the next view. */
    private int longestBodySince(Height head) {
        return LongStream.rangeClosed(
                        Math.max(1, head.number() - scenario.nodes()),
                        chain().height().number())
                .mapToObj(height -> chain().header(new Height(height)))
                .flatMap(Optional::stream)
                .mapToInt(BlockHeader::bodySize)
                .max()
                .orElse(0);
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
        if (scenario.standIns().isPresent() || 4 * world.slowestPathMicros() > deltaMicros()) {
            return;
        }
        world.checker()
                .firstLostHonestView(
                        timelySince,
                        SETTLING_VIEWS,
                        node -> !world.machine(node).isLost())
                .ifPresent(round -> {
                    throw new Violation(
                            Invariant.HONEST_VIEW,
                            "round " + round + " is nullified, and the network has been timely since round "
                                    + timelySince);
                });
    }

    private void checkReputations() {
        if (!currentEpoch().epoch().isAfter(epoch)) {
            return;
        }
        ChainQueries queries = new ChainQueries(chain().state());
        for (SimulatedNode node : world.honest()) {
            Optional<ValidatorAccount> account = queries.validatorOf(node.key());
            if (account.isPresent()) {
                int now = account.get().score().reputation();
                int before = reputations.getOrDefault(node.number(), now);
                if (now < before && scenario.standIns().isEmpty()) {
                    throw new Violation(
                            Invariant.REPUTATION,
                            "the reputation of node " + node.number() + " falls from " + before / 100 + "% to "
                                    + now / 100 + "% after epoch " + epoch);
                }
                reputations.put(node.number(), now);
            }
        }
        epoch = currentEpoch().epoch();
        epochsBegun++;
    }
}
