package io.quorate.simulator.cluster;

import io.quorate.protocol.mempool.Backlog;
import io.quorate.protocol.mempool.BacklogLimit;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scheme.MemberKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An honest member that writes at a fixed rate through its own node, and counts the needless refusals (simulation.md, Invariants). A
 * refusal is needless if little then becomes final up to the last write that the member has pending.
 */
final class SteadyLoad {
    /** Simulating a write is costly, so the load ends after this time even if the run goes on. */
    static final long DURATION_MICROS = 15_000_000;

    /** It is honest in every plan, and has no slow step of its own. */
    private static final int MEMBER = 2;

    private static final long BATCH_MICROS = 20_000;

    /** A node only estimates a backlog, and must accept a third more than this. */
    private static final int SHORT_BACKLOG = 750;

    /** A node cannot know which of the transactions that it holds will reach a leader. */
    private static final double TOLERATED_SHARE = 0.1;

    private static final int KEYS = 100;

    private final World world;
    private final Set<TransactionId> unanswered = new TreeSet<>();

    /** For the refusals that have followed each accepted write, the weight that was final then, less the unanswered writes. */
    private final Map<TransactionId, List<Long>> refusalsAfter = new TreeMap<>();

    private long finalWeight;
    private Optional<TransactionId> lastAccepted = Optional.empty();
    private long offered;
    private long needless;

    SteadyLoad(World world) {
        this.world = world;
    }

    void start(int perSecond) {
        // With a third of the processors to spare, no network is overloaded, and a node that is behind can catch up.
        long rate = Math.min(perSecond, 1_000_000 / (3 * Math.max(1, TimelyPhase.microsPerWrite(world.scenario()))));
        long begin = world.queue().now();
        for (long elapsed = 0; rate > 0 && elapsed < DURATION_MICROS; elapsed += BATCH_MICROS) {
            long due = rate * elapsed / 1_000_000;
            world.queue().at(begin + elapsed, () -> writeUpTo(due));
        }
    }

    private void writeUpTo(long count) {
        MemberKeys member = world.member(MEMBER);
        for (; offered < count; offered++) {
            Transaction write = world.clients()
                    .transaction(member.operator(), Clients.put(member.name("steady-" + offered % KEYS), "x"));
            unanswered.add(write.id());
            world.clients().submit(write, world.machine(MEMBER));
        }
    }

    void answered(TransactionId write, Optional<Rejection> rejection) {
        if (!unanswered.remove(write)) {
            return;
        }
        if (rejection.isEmpty()) {
            lastAccepted = Optional.of(write);
        } else if (BacklogLimit.isRefusal(rejection.get())) {
            lastAccepted.ifPresent(last ->
                    refusalsAfter.computeIfAbsent(last, _ -> new ArrayList<>()).add(finalWeight - unanswered.size()));
        }
    }

    void finalized(SimulatedNode node, Block block) {
        if (node.number() != MEMBER) {
            return;
        }
        for (Transaction write : block.transactions()) {
            finalWeight += Backlog.weight(write);
            needless += Optional.ofNullable(refusalsAfter.remove(write.id())).stream()
                    .flatMap(List::stream)
                    .filter(before -> finalWeight - before < SHORT_BACKLOG)
                    .count();
        }
    }

    /** Call this when the load has ended. */
    void check() {
        double share = (double) needless / Math.max(1, offered);
        world.report(observer -> observer.refusedNeedlessly(share));
        if (share > TOLERATED_SHARE && !world.hasSeenEnough()) {
            throw new Violation(
                    Invariant.NO_FALSE_OVERLOAD,
                    "node " + MEMBER + " has refused " + needless + " of " + offered + " writes that it had room for");
        }
    }
}
