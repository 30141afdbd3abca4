package io.quorate.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits how often one statement logs a stack trace. An attacker who finds a bug could otherwise fill the disk with it.
 * Thread-safe.
 */
final class StackTraceLimit extends Filter<ILoggingEvent> {
    static final int MAX_PER_MINUTE = 10;
    private static final long MINUTE_MS = 60_000;

    /** Keyed by message template. */
    private final Map<String, Integer> counts = new HashMap<>();

    private long minute;

    @Override
    public FilterReply decide(ILoggingEvent event) {
        boolean limited = event.getThrowableProxy() != null && event.getLevel().isGreaterOrEqual(Level.INFO);
        return limited && count(event) > MAX_PER_MINUTE ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    private synchronized int count(ILoggingEvent event) {
        if (event.getTimeStamp() / MINUTE_MS != minute) {
            minute = event.getTimeStamp() / MINUTE_MS;
            counts.clear();
        }
        return counts.merge(event.getMessage(), 1, Integer::sum);
    }
}
