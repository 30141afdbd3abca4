package io.quorate.simulator.cluster;

import io.quorate.protocol.replica.ReplicaSnapshot;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/** The time within which a write must be final (guarantees.md, The bound on writes), and what else follows from the slowest step. */
final class WriteBound {
    /** For the view in which a write arrives, for its own view, and for a further one that makes it final. */
    private static final long DELTAS_WITHOUT_FAULTS = 6;

    private static final long DELTAS_PER_VALIDATOR = 20;
    private static final long STEPS_PER_VALIDATOR = 8;

    /** A view has up to six steps, and a timer that was too short for them has doubled. */
    private static final long STEPS_PER_TIMER = 12;

    /** The timer that is twice the shortest, which one lost view of an honest leader can cause. */
    private static final long DELTAS_PER_TIMER = 12;

    private final World world;
    private long inheritedTimerMicros;
    private long behindMicros;

    WriteBound(World world) {
        this.world = world;
    }

    /** Allows for the present timers, because an outage or a restart has made them longer than the slowest step needs. */
    void inheritTimers() {
        world.honest().stream()
                .flatMap(node -> node.replica().stream())
                .map(replica -> replica.snapshot())
                .map(ReplicaSnapshot::viewTimer)
                .forEach(timer -> inheritedTimerMicros = Math.max(inheritedTimerMicros, 1_000 * timer.toMillis()));
    }

    /** A validator that may stay behind does so while its vote is not needed. Its catching up then counts as a step. */
    void allowForLag() {
        LongSummaryStatistics heads = world.honest().stream()
                .mapToLong(node -> node.store()
                        .head()
                        .orElseThrow()
                        .block()
                        .header()
                        .time()
                        .millis())
                .summaryStatistics();
        behindMicros =
                world.honest().stream().anyMatch(world::mayStayBehind) ? 1_000 * (heads.getMax() - heads.getMin()) : 0;
    }

    long micros() {
        long delta = 1_000 * world.scenario().chain().deltaMillis();
        long sending = world.diameter() * world.sendingMicros();
        if (world.isFaultFree()) {
            // Each of the three views may send a full block.
            return DELTAS_WITHOUT_FAULTS * delta + 3 * sending;
        }
        long inherited = inheritedTimerMicros > DELTAS_WITHOUT_FAULTS * delta ? inheritedTimerMicros / 2 : 0;
        // A restart is the time for which the node is down, and as long again for its start.
        long step = Math.max(
                Math.max(slowestStepMicros(), behindMicros),
                Math.max(inherited, 2_000 * world.scenario().downMillis()));
        return world.scenario().nodes() * (DELTAS_PER_VALIDATOR * delta + STEPS_PER_VALIDATOR * step);
    }

    /** The longest view timer that an honest validator may have. */
    long timerMicros() {
        return Math.max(
                DELTAS_PER_TIMER * 1_000 * world.scenario().chain().deltaMillis(),
                STEPS_PER_TIMER * slowestStepMicros());
    }

    /** The time for which an honest node may lack a final block: the share of one validator in the bound. */
    long lagMicros() {
        return DELTAS_PER_VALIDATOR * 1_000 * world.scenario().chain().deltaMillis()
                + STEPS_PER_VALIDATOR * slowestStepMicros();
    }

    private long slowestStepMicros() {
        return LongStream.of(
                        world.slowestPathMicros() + world.diameter() * world.sendingMicros(),
                        TimelyPhase.computingMicros(world.scenario()),
                        world.scenario()
                                .slowStep()
                                .map(slow -> 1_000 * slow.millis())
                                .orElse(0L))
                .max()
                .orElseThrow();
    }
}
