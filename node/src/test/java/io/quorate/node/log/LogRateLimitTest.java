package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** monitor.md, Logs: events that anybody can cause must not fill the disk. */
class LogRateLimitTest {
    private long nanos = Long.MAX_VALUE - 1_000;
    private final LogRateLimit log = new LogRateLimit(() -> nanos);

    private List<String> summary() {
        List<String> lines = new ArrayList<>();
        log.summarize("see the rest", lines::add);
        return lines;
    }

    @Test
    void atMostSixtyLinesAMinuteAreLoggedAndTheRestIsCounted() {
        int logged = 0;
        for (int i = 0; i < 5_000; i++) {
            logged += log.tryLog("peers connected or disconnected") ? 1 : 0;
        }
        assertThat(logged).isEqualTo(LogRateLimit.MAX_PER_MINUTE);
        assertThat(summary()).as("the minute is not over").isEmpty();

        nanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(summary())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("peers connected or disconnected 4940 more times"));
        assertThat(log.tryLog("peers connected or disconnected"))
                .as("the next minute")
                .isTrue();

        nanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(summary()).as("all events were logged").isEmpty();
    }

    @Test
    void anEventOfTheNextMinuteDoesNotLoseTheCountOfTheLast() {
        for (int i = 0; i < LogRateLimit.MAX_PER_MINUTE + 2; i++) {
            log.tryLog("it failed");
        }
        nanos += TimeUnit.SECONDS.toNanos(60);

        assertThat(log.tryLog("it failed")).isTrue();
        assertThat(summary()).containsExactly("it failed 2 more times in the last minute; see the rest");
        assertThat(summary()).isEmpty();
    }

    @Test
    void eachSubjectHasItsOwnInterval() {
        LogRateLimit once = new LogRateLimit(1, Duration.ofNanos(10), () -> nanos);
        assertThat(once.tryLog("a")).isTrue();
        nanos += 9;
        assertThat(once.tryLog("a")).isFalse();
        assertThat(once.tryLog("b")).isTrue();
        nanos += 1;
        assertThat(once.tryLog("a")).isTrue();
        assertThat(once.tryLog("b")).isFalse();
    }
}
