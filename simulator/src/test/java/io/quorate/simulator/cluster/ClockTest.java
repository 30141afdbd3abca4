package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A wrong clock shows another time, and a drifting clock also changes the duration of timers. */
class ClockTest {
    private static final long SECOND = 1_000_000;
    private static final int FAST = 50_000;

    private final Clock clock = new Clock(1_000);

    private long millisAt(long micros) {
        return clock.at(micros).millis();
    }

    @Test
    void anAccurateClockShowsTheTimeAndLeavesTimersUnchanged() {
        assertThat(millisAt(2 * SECOND)).isEqualTo(3_000);
        assertThat(clock.realMicros(Duration.ofMillis(250))).isEqualTo(250_000);
    }

    @Test
    void driftAffectsShortDurationsToo() {
        clock.drift(FAST, 0);
        assertThat(millisAt(SECOND / 2)).isEqualTo(1_525);
        assertThat(clock.realMicros(Duration.ofMillis(105))).isEqualTo(100_000);
        assertThat(clock.realMicros(Duration.ofSeconds(21))).isEqualTo(20 * SECOND);
        clock.drift(-FAST, 0);
        assertThat(clock.realMicros(Duration.ofMillis(95))).isEqualTo(100_000);
    }

    @Test
    void aChangeOfDriftDoesNotMakeTheTimeJump() {
        long hour = 3_600 * SECOND;
        clock.drift(FAST, hour);
        assertThat(millisAt(hour)).isEqualTo(3_601_000);
        assertThat(millisAt(hour + 2 * SECOND)).isEqualTo(3_603_100);
        clock.drift(-FAST, hour + 2 * SECOND);
        assertThat(millisAt(hour + 2 * SECOND)).isEqualTo(3_603_100);
        assertThat(millisAt(hour + 4 * SECOND)).isEqualTo(3_605_000);
    }

    @Test
    void adjustingTheClockRemovesJumpsAndDrift() {
        clock.jump(-300);
        clock.drift(FAST, 0);
        assertThat(millisAt(2 * SECOND)).isEqualTo(2_800);
        clock.adjust();
        assertThat(millisAt(2 * SECOND)).isEqualTo(3_000);
    }

    @Test
    void longRunsDoNotOverflow() {
        clock.drift(FAST, 0);
        assertThat(millisAt(Long.MAX_VALUE / 4)).isGreaterThan(Long.MAX_VALUE / 4_000);
    }
}
