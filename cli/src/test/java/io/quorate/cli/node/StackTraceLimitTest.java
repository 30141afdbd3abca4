package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StackTraceLimitTest {
    private long nanos;
    private final StackTraceLimit limit = new StackTraceLimit(() -> nanos);

    private long passedOfAHundred(long second, String message, Object last) {
        nanos = second * 1_000_000_000;
        return IntStream.range(0, 100)
                .mapToObj(i -> new LoggingEvent(
                        "", new LoggerContext().getLogger("x"), Level.ERROR, message, null, new Object[] {i, last}))
                .filter(event -> limit.decide(event) != FilterReply.DENY)
                .count();
    }

    @Test
    void eachStatementLogsFewStackTracesAMinute() {
        Exception bug = new IllegalStateException();

        assertThat(passedOfAHundred(0, "peer {} failed", bug)).isEqualTo(StackTraceLimit.MAX_PER_MINUTE);
        assertThat(passedOfAHundred(59, "peer {} failed", bug)).isZero();
        assertThat(passedOfAHundred(59, "stopping the node: {}", bug)).isEqualTo(StackTraceLimit.MAX_PER_MINUTE);
        assertThat(passedOfAHundred(59, "peer {} failed: {}", "no stack trace")).isEqualTo(100);
        assertThat(passedOfAHundred(60, "peer {} failed", bug)).isEqualTo(StackTraceLimit.MAX_PER_MINUTE);
    }
}
