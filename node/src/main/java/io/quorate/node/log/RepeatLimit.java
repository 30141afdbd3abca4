package io.quorate.node.log;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Lets a warning about a lasting problem through once in an interval, separately for each subject. It remembers only the
 * subjects of the last interval. Thread-safe.
 */
final class RepeatLimit<K extends Comparable<K>> {
    private final long intervalNanos;
    private final LongSupplier nanoClock;
    private final Map<K, Long> loggedAt = new TreeMap<>();

    RepeatLimit(Duration interval, LongSupplier nanoClock) {
        this.intervalNanos = interval.toNanos();
        this.nanoClock = nanoClock;
    }

    /** Whether to log the warning about this subject now. If so, the subject's next interval begins. */
    synchronized boolean isDue(K subject) {
        long now = nanoClock.getAsLong();
        loggedAt.values().removeIf(at -> now - at >= intervalNanos);
        return loggedAt.putIfAbsent(subject, now) == null;
    }
}
