package io.quorate.node.log;

import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Limits the log lines that others can cause, such as peers that make new keys (monitor.md, Logs). It allows a number
 * of lines per minute, counts the others, and once a minute returns a line with their number. Thread-safe.
 */
final class LogRateLimit {
    static final int MAX_PER_MINUTE = 60;
    private static final long MINUTE_NANOS = 60_000_000_000L;

    private final String what;
    private final String advice;
    private final LongSupplier nanoClock;
    private long minuteStart;
    private int events;

    /** @param what start of the line with the count, such as "peers were banned" */
    LogRateLimit(String what, LongSupplier nanoClock) {
        this(what, "--log peers=debug logs each", nanoClock);
    }

    /** @param advice end of the line with the count, which says how to see the events that were not logged */
    LogRateLimit(String what, String advice, LongSupplier nanoClock) {
        this.what = what;
        this.advice = advice;
        this.nanoClock = nanoClock;
        this.minuteStart = nanoClock.getAsLong();
    }

    /** Counts an event; returns whether to log it. */
    synchronized boolean shouldWarn() {
        return ++events <= MAX_PER_MINUTE;
    }

    /**
     * A line with the number of events that were not logged in the last minute; empty if there were none or the minute
     * is not over.
     */
    synchronized Optional<String> suppressed() {
        if (nanoClock.getAsLong() - minuteStart < MINUTE_NANOS) {
            return Optional.empty();
        }
        int over = events - MAX_PER_MINUTE;
        minuteStart = nanoClock.getAsLong();
        events = 0;
        return over <= 0
                ? Optional.empty()
                : Optional.of(what + " " + over + " more times in the last minute; " + advice);
    }
}
