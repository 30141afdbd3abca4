package io.quorate.node.runtime.core;

/** A fixed-window rate limit on the work that event loops do for peers, in units per 100 ms. Thread-safe. */
final class PeriodQuota {
    private static final long PERIOD_NANOS = 100_000_000;

    private final int limit;
    private long since;
    private int used;

    PeriodQuota(int limit, long now) {
        this.limit = limit;
        this.since = now;
    }

    /** Acquires units; false if too few are left in this period. */
    synchronized boolean take(int units, long now) {
        if (now - since >= PERIOD_NANOS) {
            since = now;
            used = 0;
        }
        if (used + units > limit) {
            return false;
        }
        used += units;
        return true;
    }
}
