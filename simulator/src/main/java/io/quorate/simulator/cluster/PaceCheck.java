package io.quorate.simulator.cluster;

import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Watches the view timers of the honest validators, and how far each honest node is behind (simulation.md, Invariants). */
final class PaceCheck {
    private static final long PERIOD_MICROS = 250_000;
    private static final int PERIODS_OF_THE_SHORTEST_TIMER = 6;

    /** One honest validator may have fallen before the others when all rise, and their timers also grow while nothing is final. */
    private static final int MAX_TIMER_RATIO = 4;

    /** A node that is behind must gain a second in this many seconds. */
    private static final int SECONDS_PER_GAIN = 4;

    private final World world;
    private final WriteBound bound;

    /** When the chain was first seen at each of some heights. */
    private final NavigableMap<Long, Long> reached = new TreeMap<>();

    /** The lag that each node may still have from the time for which it, or one of its sentries, was down. */
    private final Map<Integer, Long> excusedMicros = new TreeMap<>();

    /** The last lengths of each validator's view timer. */
    private final Map<Integer, Deque<Long>> timerMillis = new TreeMap<>();

    PaceCheck(World world, WriteBound bound) {
        this.world = world;
        this.bound = bound;
    }

    /** Checks now, and then again and again. */
    void start() {
        reached.putIfAbsent(world.checker().height(), world.queue().now());
        world.honest().stream().filter(node -> !world.mayStayBehind(node)).forEach(this::checkLag);
        // A restart leaves a validator with the shortest timer, and a slow step raises the timers by itself.
        // Without any fault, no view may be lost at all, which is checked elsewhere.
        if (world.statistics().crashes() == 0 && !world.scenario().hasStepBeyondDelta() && !world.isFaultFree()) {
            checkTimers();
        }
        world.queue().after(PERIOD_MICROS, this::start);
    }

    private void checkLag(SimulatedNode node) {
        Map.Entry<Long, Long> lacked = reached.higherEntry(node.store().height().number());
        long lag = lacked == null ? 0 : world.queue().now() - lacked.getValue();
        long excused = isReachable(node)
                ? Math.max(0, excusedMicros.getOrDefault(node.number(), 0L) - PERIOD_MICROS / SECONDS_PER_GAIN)
                : lag;
        excusedMicros.put(node.number(), excused);
        world.report(observer -> observer.lagged(lag - excused));
        if (lag - excused > bound.lagMicros()) {
            throw new Violation(
                    Invariant.CATCH_UP,
                    "node " + node.number() + " is " + lag / 1_000 + " ms behind, and does not gain");
        }
    }

    private boolean isReachable(SimulatedNode node) {
        return node.isRunning()
                && world.honest().stream()
                        .filter(sentry -> sentry.isFullNode() && sentry.member() == node.member())
                        .allMatch(SimulatedNode::isRunning);
    }

    /** Views can run ahead of a finalization that is one sync away. The timer then grows, and shrinks again before it could expire. */
    private long lastingMillis(SimulatedNode node) {
        Deque<Long> recent = timerMillis.computeIfAbsent(node.number(), _ -> new ArrayDeque<>());
        recent.addLast(node.replica().orElseThrow().snapshot().viewTimer().toMillis());
        if (recent.size() > PERIODS_OF_THE_SHORTEST_TIMER) {
            recent.removeFirst();
        }
        return Collections.min(recent);
    }

    private void checkTimers() {
        LongSummaryStatistics millis = world.honest().stream()
                .filter(node -> !node.isFullNode() && node.replica().isPresent())
                .mapToLong(this::lastingMillis)
                .summaryStatistics();
        world.report(observer -> observer.timed(1_000 * millis.getMin(), 1_000 * millis.getMax()));
        boolean differ = millis.getMax() > MAX_TIMER_RATIO * millis.getMin();
        if (differ || 1_000 * millis.getMax() > bound.timerMicros()) {
            throw new Violation(
                    Invariant.SHORT_TIMERS,
                    "the view timers of honest validators last " + millis.getMin() + " to " + millis.getMax()
                            + " ms, where the slowest step allows " + bound.timerMicros() / 1_000);
        }
    }
}
