package io.quorate.simulator.cluster;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.protocol.consensus.SearchTimes;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The last phase of a run. The network is timely and all honest nodes are up, while the Byzantine validators go on. A
 * client writes through one honest node after another. Each write must be final there within a bound, and no honest
 * validator may lose reputation in an epoch that lies within the phase (simulation.md, Invariants).
 */
final class TimelyPhase {
    /**
     * The Deltas for the view in which a write arrives, for its own view, and for a further one that makes it final.
     */
    private static final long BASE_DELTAS = 6;

    /** The view timer with its overtime. The others then follow into the next view, which takes one more Delta for each hop. */
    private static final long VIEW_TIMER_DELTAS = 5;

    /** The allowance that one faulty leader can cause for another's view. */
    private static final long DELTAS_AFTER_A_NULLIFIED_VIEW = 4;

    /** A node may have to search for the leader's vote, for the block and for a certificate, one after the other. */
    private static final int SEARCHES_PER_FAULTY_VIEW = 3;

    private static final int MIN_WRITES = 3;

    /** A late write is reported only at the end, so that it does not hide a loss of reputation, or after this many. */
    private static final int MAX_LATE_WRITES = 30;

    /** Against an attack on honest leaders, the writes go on until this many whole epochs were judged. */
    private static final int SABOTAGED_EPOCHS = 1;

    private final World world;
    private final Scenario scenario;
    private final LivenessPhase liveness;
    private final SeededRandom random;

    /** The reputation of each honest validator at the start of the current epoch, if that began during the phase. */
    private final Map<Integer, Integer> reputations = new TreeMap<>();

    private final List<String> lateWrites = new ArrayList<>();
    private Epoch epoch = Epoch.ZERO;
    private int epochsBegun;

    TimelyPhase(World world, LivenessPhase liveness) {
        this.world = world;
        this.scenario = world.scenario();
        this.liveness = liveness;
        this.random = SeededRandom.of(scenario.seed(), "timely phase");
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
        boolean sabotaged = Stream.of(
                        BehaviorKind.SABOTAGE,
                        BehaviorKind.FLOOD,
                        BehaviorKind.OUTWAIT,
                        BehaviorKind.MISNAME,
                        BehaviorKind.WHISPER)
                .anyMatch(scenario::has);
        int minWrites = Run.isLargeCluster(scenario) ? 1 : MIN_WRITES;
        epoch = currentEpoch().epoch();
        for (int writes = 0;
                (writes < minWrites || (sabotaged && epochsBegun <= SABOTAGED_EPOCHS)) && !world.hasSeenEnough();
                writes++) {
            liveness.awaitAllNodes();
            runUntil(world.queue().now() + random.below(longestPauseMicros()), () -> false);
            write(random.pick(world.honest()));
            if (lateWrites.size() == MAX_LATE_WRITES) {
                break;
            }
        }
        if (!lateWrites.isEmpty()) {
            throw new Violation(Invariant.TIMELY_FINALITY, lateWrites.get(0));
        }
    }

    /** The attack on the next leader needs a chain that is quiet for a few block intervals. */
    private long longestPauseMicros() {
        return scenario.has(BehaviorKind.OUTWAIT) ? 20_000 * scenario.chain().blockIntervalMillis() : deltaMicros();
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
        long begin = world.queue().now();
        long crashes = world.statistics().crashes();
        boolean allWereUp = liveness.allAreUp();
        Round first = node.replica().map(Replica::round).orElse(Round.GENESIS);
        long underWay = deltasOfSearchesUnderWay(first);
        TransactionId write = world.clients().submitProbe(node);
        // Searches alone need not keep up with a chain that goes on without the searching node.
        List<SimulatedNode> witnesses = hasOnlySearches() ? world.honest() : List.of(node);
        BooleanSupplier isFinal = () ->
                witnesses.stream().anyMatch(one -> one.store().locate(write).isPresent());
        long deltas = 0;
        for (long allowed = underWay + allowedDeltas(first);
                allowed > deltas && !isFinal.getAsBoolean();
                allowed = underWay + allowedDeltas(first)) {
            deltas = allowed;
            runUntil(begin + deltas * deltaMicros(), isFinal);
        }
        if (!allWereUp || crashes != world.statistics().crashes() || !liveness.allAreUp()) {
            // A node restarts when an epoch gives it a new key, and then neither this write nor this epoch says
            // anything.
            reputations.clear();
        } else if (!isFinal.getAsBoolean() && !world.hasSeenEnough()) {
            lateWrites.add("a write through node " + node.number() + " in round " + first + " is not final after "
                    + deltas + " Deltas");
        }
        checkReputations();
    }

    /**
     * Each view of a faulty leader adds to the bound, until a few honest leaders have had their turns. From the third
     * such view on, each adds half as much again as the one before (consensus.md, Timers).
     */
    private long allowedDeltas(Round first) {
        // Each of the three views may send a full block.
        double deltas = BASE_DELTAS + 3.0 * world.diameter() * world.sendingMicros() / deltaMicros();
        boolean severalFaulty = scenario.allNodes() - world.honest().size() > 1;
        int hops = world.diameter();
        // The timers of a faulty leader's view wait for the allowance, as all timers do.
        double searchDeltas = SearchTimes.untilAsked(Duration.ofSeconds(1), scenario.nodes() - 1).toMillis() / 1e3;
        int faultyViews = 0;
        int honestViews = 0;
        for (int leader : world.checker().leadersFrom(first)) {
            if (!scenario.isHonest(leader) || world.machine(leader).isLost()) {
                // Such a leader can propose a full block, which the next leader gets only when the others have it.
                deltas += (1.0 + hops) * (computingMicros(scenario) + world.sendingMicros()) / deltaMicros();
                deltas += hasOnlySearches() ? SEARCHES_PER_FAULTY_VIEW * hops * searchDeltas() : 0;
                deltas += searchDeltas;
                deltas += severalFaulty ? DELTAS_AFTER_A_NULLIFIED_VIEW : 0;
                deltas += (VIEW_TIMER_DELTAS + hops) * Math.pow(1.5, Math.max(0, faultyViews++ - 1));
            } else if (++honestViews == 3) {
                break;
            }
        }
        return (long) deltas;
    }

    /** The time to fetch the block of a faulty leader's view that has just ended, if an honest node still lacks it. */
    private long deltasOfSearchesUnderWay(Round first) {
        if (!hasOnlySearches() || first.view().number() < 2) {
            return 0;
        }
        Round previous = new Round(first.epoch(), first.view().plus(-1));
        boolean faulty =
                !world.checker().leadersFrom(previous).stream().limit(1).allMatch(scenario::isHonest);
        boolean missing = world.honest().stream()
                .flatMap(node -> node.replica().stream())
                .anyMatch(replica -> previous.isAfter(replica.finalized()));
        return faulty && missing ? (long) (world.diameter() * searchDeltas()) : 0;
    }

    private boolean hasOnlySearches() {
        return scenario.wrongGuesses().isPresent();
    }

    /** The time in which a search for a block has asked every other node and got its answer (consensus.md, Search). */
    private double searchDeltas() {
        int others = scenario.allNodes() - 1;
        int attempts = Integer.SIZE - Integer.numberOfLeadingZeros(others);
        double transferMillis = world.genesis().limits().bytes() / 8_192.0;
        return 1 + attempts + others * transferMillis / scenario.chain().deltaMillis();
    }

    private void runUntil(long micros, BooleanSupplier done) {
        world.queue().at(micros, () -> {});
        while (world.queue().now() < micros && !done.getAsBoolean() && !world.hasSeenEnough()) {
            world.queue().step();
        }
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
                if (now < before && !hasOnlySearches()) {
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
