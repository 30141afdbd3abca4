package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** operations.md, Logs: events that anybody can cause must not fill the disk. */
class VisitorLogTest {
    private long nanos = Long.MAX_VALUE - 1_000;
    private final VisitorLog log = new VisitorLog("peers came or went", () -> nanos);

    @Test
    void atMostSixtyLinesAMinuteAreLoggedAndTheRestIsCounted() {
        int logged = 0;
        for (int i = 0; i < 5_000; i++) {
            logged += log.isNews() ? 1 : 0;
        }
        assertThat(logged).isEqualTo(VisitorLog.MAX_PER_MINUTE);
        assertThat(log.leftOut()).as("the minute is not over").isEmpty();

        nanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(log.leftOut())
                .hasValueSatisfying(line -> assertThat(line).startsWith("peers came or went 4940 more times"));
        assertThat(log.isNews()).as("the next minute").isTrue();

        nanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(log.leftOut()).as("all events were logged").isEmpty();
    }
}
