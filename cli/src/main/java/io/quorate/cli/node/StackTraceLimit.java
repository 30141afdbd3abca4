package io.quorate.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.quorate.node.log.LogRateLimit;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits how often one statement logs a stack trace. An attacker who finds a bug could otherwise fill the disk with it.
 * Thread-safe.
 */
final class StackTraceLimit extends Filter<ILoggingEvent> {
    static final int MAX_PER_MINUTE = 10;

    /** Its subjects are the message templates. */
    private final LogRateLimit limit;

    StackTraceLimit(LongSupplier nanoClock) {
        this.limit = new LogRateLimit(MAX_PER_MINUTE, Duration.ofMinutes(1), nanoClock);
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        boolean limited = event.getThrowableProxy() != null && event.getLevel().isGreaterOrEqual(Level.INFO);
        return limited && !limit.tryLog(event.getMessage()) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
