package io.quorate.simulator.explore;

import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Explores everything that can happen to three honest replicas of four, within bounds. Each sent message arrives at
 * any later time or never. Each view's timers fire at any time or never. The fourth validator is Byzantine: it leads
 * one view, and may send any of its messages to anybody at any time. One replica may crash once, or lose its
 * disk.
 *
 * <p>Sent messages stay available, so a global state consists of the states of the three replicas. {@link
 * ReplicaStates} finds those by running the real replica. A global step is a step of one replica, and is possible if
 * the other two have sent the messages that it needs. A change in one replica concerns the others only once that
 * replica sends something new, so one global step covers everything from one such moment to the next. In no global
 * state may there be quorums of votes that exclude each other, even if no replica has formed their certificates.
 */
final class Explorer {
    private static final int BITS = 21;
    private static final int MASK = (1 << BITS) - 1;
    private static final double RANDOM_STATE_SHARE = 0.02;
    private static final int HONEST = 3;

    private static final long PROGRESS_INTERVAL = 100_000;

    private final Statements statements;
    private final QuorumExclusion quorumExclusion;
    private final ReplicaStates[] replicaStates = new ReplicaStates[HONEST];
    private final PossibleStatements[] nextStatements = new PossibleStatements[HONEST];
    private final List<int[]> quorums = new ArrayList<>();
    private final LongSet seen = new LongSet();
    private final SearchLimits limits;
    private final SeededRandom seededRandom = SeededRandom.of(1, "explorer");
    private long[] open = new long[1 << 10];
    private int opened;
    private long steps;

    /**
     * The result of an exploration.
     *
     * @param states number of global states
     * @param steps number of steps between them
     * @param replicaStates number of states of each honest replica
     * @param plays number of runs of the real replica
     * @param audits number of comparisons of two input sequences that lead to the same replica state
     * @param reproposed whether a block was proposed in two views
     * @param nextEpoch whether a block was proposed in a second epoch
     * @param returned whether a replica crashed in a later view of a second epoch and returned to it, both with its
     *     store intact and with unsynced data lost
     * @param complete whether everything within the bounds was explored
     */
    record Explored(
            long states,
            long steps,
            List<Integer> replicaStates,
            long plays,
            long audits,
            boolean reproposed,
            boolean nextEpoch,
            boolean returned,
            boolean complete) {}

    /** The numbers of replica runs and of global states after which an exploration stops early. */
    record SearchLimits(long plays, long states) {}

    /**
     * Creates an explorer that stops at the limits. For one in {@code audited} replica states a second input sequence
     * that leads there is tried too.
     */
    Explorer(ExplorerBounds explorerBounds, SearchLimits limits, int audited) {
        ExplorerChain explorerChain = new ExplorerChain(
                explorerBounds.endsAnEpoch() ? Duration.ofMillis(1) : Duration.ofHours(1), explorerBounds.powers());
        this.statements = new Statements(explorerChain, explorerBounds);
        this.quorumExclusion = new QuorumExclusion(statements);
        this.limits = limits;
        int at = 0;
        for (int validator = 0; validator < ExplorerChain.VALIDATORS; validator++) {
            if (validator != statements.byzantine) {
                replicaStates[at] = new ReplicaStates(statements, validator, audited);
                nextStatements[at] = new PossibleStatements(replicaStates[at]);
                at++;
            }
        }
        for (int members = 1; members < 1 << HONEST; members++) {
            if (explorerBounds.isQuorum(withByzantine(members))) {
                int some = members;
                quorums.add(IntStream.range(0, HONEST)
                        .filter(one -> (some >> one & 1) == 1)
                        .toArray());
            }
        }
    }

    /** Adds the Byzantine validator, which signs anything, to a set of honest replicas. */
    private int withByzantine(int members) {
        int signers = 1 << statements.byzantine;
        for (int one = 0; one < HONEST; one++) {
            signers |= (members >> one & 1) << replicaStates[one].number();
        }
        return signers;
    }

    /** Explores until everything has been seen or a limit is reached. Reports progress from time to time. */
    Explored explore(Consumer<Explored> progress) {
        reach(0, 0, 0);
        long next = PROGRESS_INTERVAL;
        while (opened > 0 && plays() < limits.plays() && seen.size() < limits.states()) {
            long state = take();
            int[] ids = {unpack(state >>> (2 * BITS)), unpack(state >>> BITS), unpack(state)};
            for (int one = 0; one < HONEST; one++) {
                step(ids, one);
            }
            if (seen.size() >= next) {
                next += PROGRESS_INTERVAL;
                progress.accept(explored());
            }
        }
        return explored();
    }

    private Explored explored() {
        return new Explored(
                seen.size(),
                steps,
                Arrays.stream(replicaStates).map(ReplicaStates::count).toList(),
                plays(),
                Arrays.stream(replicaStates).mapToLong(ReplicaStates::audits).sum(),
                statements.isProposedAgain(),
                statements.isProposedAfter(),
                statements.isBack(),
                opened == 0);
    }

    private long plays() {
        return replicaStates[0].plays() + replicaStates[1].plays() + replicaStates[2].plays();
    }

    /**
     * Takes the next state to explore: usually the latest, sometimes a random one, so that an incomplete exploration
     * also covers distant states.
     */
    private long take() {
        int next = seededRandom.happens(RANDOM_STATE_SHARE) ? seededRandom.below(opened) : opened - 1;
        long state = open[next];
        open[next] = open[--opened];
        return state;
    }

    private void step(int[] ids, int one) {
        ReplicaState first = replicaStates[one == 0 ? 1 : 0].state(ids[one == 0 ? 1 : 0]);
        ReplicaState second = replicaStates[one == 2 ? 1 : 2].state(ids[one == 2 ? 1 : 2]);
        for (int next : nextStatements[one].next(ids[one], first.shown(), second.shown())) {
            steps++;
            reach(one == 0 ? next : ids[0], one == 1 ? next : ids[1], one == 2 ? next : ids[2]);
        }
    }

    private void reach(int... ids) {
        long state = (pack(ids[0]) << (2 * BITS)) | (pack(ids[1]) << BITS) | pack(ids[2]);
        if (!seen.add(state)) {
            return;
        }
        check(ids);
        if (opened == open.length) {
            open = Arrays.copyOf(open, 2 * opened);
        }
        open[opened++] = state;
    }

    /** Adds 1, so that no packed state is 0. */
    private static long pack(int id) {
        if (id >= MASK) {
            throw new IllegalStateException("a replica has too many states to number");
        }
        return id + 1L;
    }

    private static int unpack(long part) {
        return (int) (part & MASK) - 1;
    }

    private void check(int... ids) {
        long certifiable = 0;
        for (int[] quorum : quorums) {
            long votes = -1;
            for (int one : quorum) {
                votes &= replicaStates[one].state(ids[one]).votes();
            }
            certifiable |= votes;
        }
        Optional<List<VoteSubject>> contradiction = quorumExclusion.contradiction(certifiable);
        if (contradiction.isPresent()) {
            List<String> histories = new ArrayList<>();
            for (int i = 0; i < HONEST; i++) {
                histories.add("replica " + replicaStates[i].number() + ": "
                        + replicaStates[i].describe(
                                replicaStates[i].state(ids[i]).inputs()));
            }
            throw new AssertionError(
                    "quorums exist for both " + contradiction.get() + " after\n" + String.join("\n", histories));
        }
    }
}
