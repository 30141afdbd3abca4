package io.quorate.node.health;

import static io.quorate.node.health.Headroom.Level.ENOUGH;
import static io.quorate.node.health.Headroom.Level.EXHAUSTED;
import static io.quorate.node.health.Headroom.Level.LOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.network.LogCapture;
import io.quorate.node.log.HealthLog;
import io.quorate.node.rpc.access.Tokens;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** monitor.md, What runs out. */
class HeadroomTest {
    private static final long GB = 1_000_000_000;

    private static Headroom left(long bytes) {
        return Headroom.of("quota", "the quota", bytes, 1_000, "bytes", "raise it");
    }

    @Test
    void anAmountIsLowBelowAQuarterAndExhaustedBelowAHundredth() {
        assertThat(LongStream.of(250, 249, 10, 9, -5)
                        .mapToObj(bytes -> left(bytes).level()))
                .containsExactly(ENOUGH, LOW, LOW, EXHAUSTED, EXHAUSTED);
        assertThat(left(-5).ratio()).isZero();
    }

    /** With a large state, the reserve is reached long before only a tenth of the disk is free. */
    @Test
    void theDiskIsLowBeforeItsReserveIsReached() {
        assertThat(Headroom.ofDisk(100 * GB, 60 * GB, 30 * GB, false).level()).isEqualTo(ENOUGH);
        assertThat(Headroom.ofDisk(100 * GB, 59 * GB, 30 * GB, false).level()).isEqualTo(LOW);
        assertThat(Headroom.ofDisk(100 * GB, 31 * GB, 30 * GB, true).level()).isEqualTo(EXHAUSTED);
    }

    private static Headroom tokenAt(Duration lifetime, Duration age) throws IOException {
        Tokens tokens = Tokens.inMemory();
        tokens.create(
                new Token(
                        "audit",
                        List.of("read"),
                        0,
                        Tokens.OPERATOR,
                        Optional.of(lifetime.toMillis()),
                        Optional.empty(),
                        Optional.empty()),
                Tokens.hash("secret"),
                Optional.empty());
        return tokens.headroom(Instant.EPOCH.plus(age)).stream()
                .filter(one -> one.resource().equals("token_lifetime"))
                .findAny()
                .orElseThrow();
    }

    @Test
    void aTokenIsAnnouncedWithoutItsNameUntilItExpires() throws IOException {
        Duration quarter = Duration.ofDays(90);

        assertThat(tokenAt(quarter, Duration.ofDays(75)).level()).isEqualTo(ENOUGH);
        assertThat(tokenAt(quarter, Duration.ofDays(77)).level()).isEqualTo(LOW);
        assertThat(tokenAt(quarter, Duration.ofDays(77)).text())
                .isEqualTo("tokens and sessions that expire soon: 1, the first at 1970-04-01T00:00:00Z");
        assertThat(tokenAt(quarter, quarter).level()).isEqualTo(ENOUGH);
    }

    @Test
    void aShortTokenIsAnnouncedInItsLastQuarterAndThatOfOneDayNever() throws IOException {
        assertThat(tokenAt(Duration.ofDays(8), Duration.ofDays(5)).level()).isEqualTo(ENOUGH);
        assertThat(tokenAt(Duration.ofDays(8), Duration.ofDays(7)).level()).isEqualTo(LOW);
        assertThat(tokenAt(Duration.ofDays(1), Duration.ofHours(23)).level()).isEqualTo(ENOUGH);
    }

    @Test
    void theLogWarnsAtEachLevelAndThenHourly() {
        AtomicLong nanos = new AtomicLong();
        HealthLog health = new HealthLog(nanos::get);
        try (LogCapture log = new LogCapture("quorate.node")) {
            LongStream.of(900, 200, 100, 5, 4).forEach(bytes -> health.report(List.of(left(bytes))));
            nanos.set(Duration.ofHours(1).toNanos());
            health.report(List.of(left(3)));

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("the quota"))
                    .satisfiesExactly(
                            line -> assertThat(line).endsWith("has 200 of 1,000 bytes left; to do: raise it"),
                            line -> assertThat(line).contains("has 5 of"),
                            line -> assertThat(line).contains("has 3 of"));
        }
    }
}
