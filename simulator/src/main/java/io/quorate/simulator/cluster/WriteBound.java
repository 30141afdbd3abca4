package io.quorate.simulator.cluster;

import io.quorate.protocol.replica.ReplicaSnapshot;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/** The time within which a write must be final: guarantees.md, The bound on writes. */
final class WriteBound {
    /** The time for which a restarted node is down. Its start takes as long again. */
    static final Duration DOWNTIME = Duration.ofSeconds(1);

    /** For the view in which a write arrives, for its own view, and for a further one that makes it final. */
    private static final long DELTAS_WITHOUT_FAULTS = 6;

    private static final long DELTAS_PER_VALIDATOR = 20;
    private static final long STEPS_PER_VALIDATOR = 8;

    private final World world;
    private long inheritedTimerMicros;
    private long lagMicros;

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

    /** A validator with a slow step falls behind while its vote is not needed. Its catching up then counts as a step. */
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
        lagMicros = world.honest().stream().anyMatch(world::blocksReplicaOf)
                ? 1_000 * (heads.getMax() - heads.getMin())
                : 0;
    }

    long micros() {
        long delta = 1_000 * world.scenario().chain().deltaMillis();
        long sending = world.diameter() * world.sendingMicros();
        if (world.isFaultFree()) {
            // Each of the three views may send a full block.
            return DELTAS_WITHOUT_FAULTS * delta + 3 * sending;
        }
        long slowestStep = LongStream.of(
                        world.slowestPathMicros() + sending,
                        lagMicros,
                        TimelyPhase.computingMicros(world.scenario()),
                        world.scenario()
                                .slowStep()
                                .map(slow -> 1_000 * slow.millis())
                                .orElse(0L),
                        world.scenario().restarts() > 0 ? 2_000 * DOWNTIME.toMillis() : 0,
                        inheritedTimerMicros > DELTAS_WITHOUT_FAULTS * delta ? inheritedTimerMicros / 2 : 0)
                .max()
                .orElseThrow();
        return world.scenario().nodes() * (DELTAS_PER_VALIDATOR * delta + STEPS_PER_VALIDATOR * slowestStep);
    }
}
