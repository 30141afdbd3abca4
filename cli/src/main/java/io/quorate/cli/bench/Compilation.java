package io.quorate.cli.bench;

import java.time.Duration;
import java.util.Optional;

/**
 * How long a node's just-in-time compilers worked during a measurement. Java counts the elapsed time of each
 * compilation, so this includes their wait for a core, and is no share of the processors.
 *
 * @param percent of the measured time; above 100 if several compiler threads worked at once
 */
record Compilation(double percent) {
    /** A warm node still compiles now and then, for example when an epoch ends. */
    private static final double WARM_PERCENT = 10;

    /** A node's total compilation time, and the value of {@link System#nanoTime} when it was received. */
    record Reading(Duration total, long nanos) {
        /** Empty if the total has fallen, because the node has restarted. */
        Optional<Compilation> since(Reading earlier) {
            Duration spent = total.minus(earlier.total);
            return spent.isNegative()
                    ? Optional.empty()
                    : Optional.of(new Compilation(100.0 * spent.toNanos() / Math.max(1, nanos - earlier.nanos)));
        }
    }

    boolean isWarmingUp() {
        return percent >= WARM_PERCENT;
    }
}
