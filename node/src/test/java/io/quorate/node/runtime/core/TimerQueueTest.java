package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Round;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that timers fire in order, and that outdated round timers are removed. */
class TimerQueueTest {
    private long nanos = Long.MAX_VALUE - 1_000; // System.nanoTime() may overflow
    private final TimerQueue timers = new TimerQueue(() -> nanos);

    private void arm(Timer timer, long millis) {
        timers.arm(timer, Duration.ofMillis(millis));
    }

    private List<Timer> after(long millis) {
        nanos += Duration.ofMillis(millis).toNanos();
        return timers.takeDue();
    }

    @Test
    void aTimerThatAStepArmsWaitsForTheNextStep() {
        arm(new Timer.Tick(), 0);
        List<Timer> ofTheStep = timers.takeDue();
        arm(new Timer.Continue(), 0);
        assertThat(ofTheStep).containsExactly(new Timer.Tick());
        assertThat(timers.takeDue()).containsExactly(new Timer.Continue());
    }

    @Test
    void timersFireByTimeAndThenInTheOrderOfArming() {
        arm(new Timer.Tick(), 20);
        arm(new Timer.Repair(), 10);
        arm(new Timer.Continue(), 10);
        assertThat(timers.nanosToNext(1)).isEqualTo(Duration.ofMillis(10).toNanos());

        assertThat(after(9)).isEmpty();
        assertThat(after(100)).containsExactly(new Timer.Repair(), new Timer.Continue(), new Timer.Tick());
        assertThat(timers.nanosToNext(77)).isEqualTo(77);
    }

    @Test
    void aTimerOfALaterRoundReplacesTheEarlierOne() {
        arm(new Timer.Delta(Round.of(1, 1)), 10);
        arm(new Timer.ViewEnd(Round.of(1, 1)), 10);
        arm(new Timer.Delta(Round.of(1, 2)), 30);

        assertThat(after(100)).containsExactly(new Timer.ViewEnd(Round.of(1, 1)), new Timer.Delta(Round.of(1, 2)));
    }

    @Test
    void theEarlierTimeCountsWithinARound() {
        Timer delta = new Timer.Delta(Round.of(1, 1));
        arm(delta, 1_000);
        arm(delta, 10);
        assertThat(after(10)).containsExactly(delta);

        arm(delta, 10);
        arm(delta, 1_000);
        assertThat(after(10)).containsExactly(delta);
        assertThat(after(10_000)).isEmpty();
    }

    @Test
    void aFiredTimerCanBeArmedAgain() {
        Timer recheck = new Timer.Recheck(Round.of(1, 1));
        arm(recheck, 10);
        assertThat(after(10)).containsExactly(recheck);
        arm(recheck, 10);
        assertThat(after(10)).containsExactly(recheck);
    }

    @Test
    void timersWithoutARoundDoNotReplaceEachOther() {
        arm(new Timer.Repair(), 10);
        arm(new Timer.Repair(), 20);
        assertThat(after(100)).containsExactly(new Timer.Repair(), new Timer.Repair());
    }
}
