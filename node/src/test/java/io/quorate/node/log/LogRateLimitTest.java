package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** monitor.md, Logs: events that anybody can cause must not fill the disk. */
class LogRateLimitTest {
    private long nanos = Long.MAX_VALUE - 1_000;
    private final LogRateLimit log = new LogRateLimit("peers connected or disconnected", () -> nanos);

    @Test
    void atMostSixtyLinesAMinuteAreLoggedAndTheRestIsCounted() {
        int logged = 0;
        for (int i = 0; i < 5_000; i++) {
            logged += log.shouldWarn() ? 1 : 0;
        }
        assertThat(logged).isEqualTo(LogRateLimit.MAX_PER_MINUTE);
        assertThat(log.suppressed()).as("the minute is not over").isEmpty();

        nanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(log.suppressed())
                .hasValueSatisfying(
                        line -> assertThat(line).startsWith("peers connected or disconnected 4940 more times"));
        assertThat(log.shouldWarn()).as("the next minute").isTrue();

        nanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(log.suppressed()).as("all events were logged").isEmpty();
    }
}
