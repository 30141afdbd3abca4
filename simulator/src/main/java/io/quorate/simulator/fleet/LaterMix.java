package io.quorate.simulator.fleet;

import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.CharacterKind;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Adds behaviors, faults and clients that were introduced later. Only seeds above a limit have them, and they are drawn
 * from separate random generators, so that earlier seeds keep their scenarios.
 */
final class LaterMix {
    /**
     * First seed with the later behaviors, faults and clients. Small scenarios count their seeds from {@link
     * RandomMix#SMALL}; this holds for all limits here.
     */
    static final long FIRST_SEED = 500_000;

    /** First seed in which some killed nodes are killed again during their next start. */
    static final long FIRST_KILLED_AGAIN = 600_000;

    /** First seed in which nodes handle several messages in one step, as the real node does. */
    static final long FIRST_BUSY = 700_000;

    /** First seed whose Byzantine validators may tell each half of the validators something else. */
    static final long FIRST_SPLIT = 900_000;

    /** First seed with faults of operators: lost disks, restored old copies, moved nodes, late connections. */
    static final long FIRST_OPERATOR_FAULTS = 1_000_000;

    /** First seed whose validators may stand behind a sentry, and may listen before their first vote. */
    static final long FIRST_SENTRIES = 2_000_000_000;

    /** First seed whose nodes may write checkpoints of their state, and may find one damaged. */
    static final long FIRST_CHECKPOINTS = 300_000_000_000L;

    /** Upper bound of the calls to disk and network during a start. */
    private static final int MAX_START_CALLS = 16;

    /** The behaviors that all seeds draw from. */
    static final List<CharacterKind> EARLIER =
            List.copyOf(EnumSet.range(CharacterKind.SILENT, CharacterKind.CHAMELEON));

    private static final List<CharacterKind> LATER =
            List.copyOf(EnumSet.range(CharacterKind.OVER_LIMIT, CharacterKind.FORGE_EVIDENCE));

    private static final List<CharacterKind> SPLIT =
            List.of(CharacterKind.SPLIT_FINALIZE, CharacterKind.SPLIT_NOTARIZE);

    private final Scenario drawn;
    private final long horizon;
    private final SeededRandom random;
    private final SeededRandom killRandom;
    private final SeededRandom operatorRandom;

    private LaterMix(Scenario drawn, long horizon) {
        this.drawn = drawn;
        this.horizon = horizon;
        this.random = SeededRandom.of(drawn.seed(), "additions");
        this.killRandom = SeededRandom.of(drawn.seed(), "second kills");
        this.operatorRandom = SeededRandom.of(drawn.seed(), "bad days");
    }

    /** Adds to a scenario; faults begin before a time in milliseconds. */
    static Scenario to(Scenario drawn, long horizon) {
        return new LaterMix(drawn, horizon).all();
    }

    private Scenario all() {
        long seed = Math.floorMod(drawn.seed(), RandomMix.SMALL);
        List<CharacterKind> later = seed < FIRST_SPLIT ? LATER : SPLIT;
        List<ByzantineValidator> faulty =
                drawn.faulty().stream().map(one -> changed(one, later)).toList();
        List<Fault> faults = new ArrayList<>(drawn.faults());
        if (random.happens(0.25)) {
            faults.add(restart());
        }
        if (random.happens(0.3)) {
            faults.add(partition());
        }
        for (int node : mayLeave()) {
            if (random.happens(0.4)) {
                faults.add(new Fault.Leave(random.below(horizon), node, random.between(200L, 10_000L)));
            }
        }
        for (int node = 0; node < drawn.nodes(); node++) {
            if (random.happens(0.1) && drawn.isHonest(node)) {
                faults.add(new Fault.Rotation(random.below(horizon), node));
            }
        }
        if (seed >= FIRST_KILLED_AGAIN) {
            faults.replaceAll(this::killAgain);
        }
        if (seed >= FIRST_OPERATOR_FAULTS) {
            // A node that lost its signing history counts as Byzantine. Without other Byzantine validators more nodes
            // may lose it.
            faulty = operatorRandom.happens(0.5) ? List.of() : faulty;
            SortedSet<Integer> forgetting = mayForget(faulty, faults);
            for (int node : forgetting) {
                faults.addAll(operatorFaults(node));
            }
            if (seed >= FIRST_CHECKPOINTS) {
                faults.addAll(checkpoints(forgetting));
            }
        }
        SeededRandom sentryRandom = SeededRandom.of(drawn.seed(), "sentries");
        if (seed >= FIRST_SENTRIES && drawn.nodes() > 2 && sentryRandom.happens(0.4)) {
            faults.add(sentry(sentryRandom));
        }
        ClientLoad clientLoad =
                new ClientLoad(drawn.clientLoad().lesson(), drawn.clientLoad().perSecond(), random.happens(0.7));
        Scenario changed = new Scenario(
                drawn.seed(),
                drawn.powers(),
                faulty,
                drawn.conditions(),
                faults,
                drawn.chain(),
                clientLoad,
                drawn.views());
        if (seed >= FIRST_SENTRIES && sentryRandom.happens(0.5)) {
            changed = changed.withDoppelgangerCheck();
        }
        return seed < FIRST_BUSY
                ? changed
                : changed.withBusyNodes(
                        SeededRandom.of(drawn.seed(), "busy nodes").between(1L, 20_000L));
    }

    private ByzantineValidator changed(ByzantineValidator liar, List<CharacterKind> later) {
        CharacterKind more = random.pick(later);
        if (random.happens(0.6)) {
            return liar;
        }
        List<CharacterKind> characters = new ArrayList<>(random.happens(0.5) ? liar.characters() : List.of());
        characters.add(more);
        return new ByzantineValidator(liar.node(), characters);
    }

    private Fault killAgain(Fault fault) {
        return fault instanceof Fault.Crash crash && killRandom.happens(0.5)
                ? crash.andAgain(killRandom.below(MAX_START_CALLS))
                : fault;
    }

    /**
     * Honest nodes that may all lose their signing history: together with the Byzantine and broken ones they have less
     * than a third of the power.
     */
    private SortedSet<Integer> mayForget(List<ByzantineValidator> faulty, List<Fault> faults) {
        TreeSet<Integer> others = new TreeSet<>();
        faulty.forEach(one -> others.add(one.node()));
        long left = drawn.totalPower();
        for (Fault fault : faults) {
            if (fault instanceof Fault.BitRot rot) {
                others.add(rot.node());
            }
        }
        long bad = others.stream().mapToLong(drawn.powers()::get).sum();
        for (Fault fault : faults) {
            if (fault instanceof Fault.Leave leave && others.add(leave.node())) {
                left -= drawn.powers().get(leave.node());
            }
        }
        TreeSet<Integer> forgetting = new TreeSet<>();
        for (int tries = 0; tries < drawn.nodes(); tries++) {
            int node = operatorRandom.below(drawn.nodes());
            long power = drawn.powers().get(node);
            if (!others.contains(node) && !forgetting.contains(node) && 3 * (bad + power) < left) {
                forgetting.add(node);
                bad += power;
            }
        }
        return forgetting;
    }

    /** Faults around one node at about the same time: a power cut, a lost, old or moved disk, and late connections. */
    private List<Fault> operatorFaults(int node) {
        List<Fault> added = new ArrayList<>();
        long at = operatorRandom.below(horizon);
        long down = operatorRandom.between(10L, 3_000L);
        if (operatorRandom.happens(0.5)) {
            added.add(new Fault.PowerCut(at, operatorRandom.between(10L, 3_000L)));
        }
        added.add(
                switch (operatorRandom.below(4)) {
                    case 0 -> new Fault.StaleCopy(Math.max(0, at - operatorRandom.between(0L, 5_000L)), at, node, down);
                    case 1 -> new Fault.Moved(at, node, down);
                    default -> new Fault.DiskLost(at, node, down);
                });
        boolean all = operatorRandom.happens(0.2);
        for (int late = 0; late < drawn.nodes(); late++) {
            if (all || (late == node && operatorRandom.happens(0.5))) {
                added.add(new Fault.LateLink(at, at + down + operatorRandom.between(10L, 15_000L), late));
            }
        }
        return added;
    }

    /**
     * Half of the seeds have checkpoints. A checkpoint syncs the store, so only seeds without them lose many blocks in a
     * power cut. A damaged checkpoint costs a node its chain, so it hits only a node that may lose its whole disk.
     */
    private List<Fault> checkpoints(SortedSet<Integer> mayForget) {
        SeededRandom from = SeededRandom.of(drawn.seed(), "checkpoints");
        List<Fault> added = new ArrayList<>();
        if (from.happens(0.5)) {
            added.add(new Fault.Checkpoints(0, from.between(1, 12)));
            for (int node : mayForget) {
                if (from.happens(0.5)) {
                    added.add(new Fault.CheckpointRot(from.below(horizon), node, from.between(10L, 3_000L)));
                }
            }
        }
        return added;
    }

    private Fault sentry(SeededRandom from) {
        long begin = from.below(horizon);
        int node = from.below(drawn.nodes());
        int relay = (node + from.between(1, drawn.nodes() - 1)) % drawn.nodes();
        return new Fault.Behind(begin, begin + from.between(1_000L, 20_000L), node, relay);
    }

    private Fault restart() {
        long down = random.between(10L, 1_500L);
        return new Fault.RollingRestart(
                random.below(horizon), random.happens(0.4), down, random.between(down / 2 + 1, 3 * down));
    }

    private Fault partition() {
        long from = random.below(horizon);
        List<Integer> sides = RandomMix.sides(random, drawn.nodes(), random.between(2, 3));
        return new Fault.MovingPartition(
                from, from + random.between(200L, 10_000L), sides, random.happens(0.4), random.between(50L, 2_000L));
    }

    /**
     * Honest nodes that may all leave the set at once: the remaining power is still more than three times the power of
     * Byzantine and broken nodes.
     */
    private SortedSet<Integer> mayLeave() {
        TreeSet<Integer> bad = new TreeSet<>();
        drawn.faulty().forEach(liar -> bad.add(liar.node()));
        for (Fault fault : drawn.faults()) {
            if (fault instanceof Fault.BitRot rot) {
                bad.add(rot.node());
            }
        }
        long badPower = bad.stream().mapToLong(drawn.powers()::get).sum();
        long left = drawn.totalPower();
        TreeSet<Integer> leaving = new TreeSet<>();
        for (int tries = 0; tries < drawn.nodes(); tries++) {
            int node = random.below(drawn.nodes());
            long power = drawn.powers().get(node);
            if (!bad.contains(node) && !leaving.contains(node) && 3 * badPower < left - power) {
                leaving.add(node);
                left -= power;
            }
        }
        return leaving;
    }
}
