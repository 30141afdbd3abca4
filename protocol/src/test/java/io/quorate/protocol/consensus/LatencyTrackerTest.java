package io.quorate.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.View;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The delta for timeouts follows the measured latency: consensus.md, Timers. */
class LatencyTrackerTest {
    private static final Duration DELTA = Duration.ofMillis(250);

    private final LatencyTracker latency = new LatencyTracker(DELTA);
    private long view;
    private long now = 1_000_000;

    /**
     * A view that becomes final and whose messages take {@code delayMillis} each; its timeouts were lengthened {@code
     * k} times.
     */
    private LatencyTrackerTest view(long delayMillis, int k) {
        enter(k);
        now += 2 * delayMillis;
        latency.notarized(new View(view), new BlockTime(now));
        latency.finalized(new View(view), nullified -> false);
        return this;
    }

    private void enter(int k) {
        view++;
        View finalized = new View(Math.max(0, view - 1));
        View entered = new View(finalized.number() + (k == 0 ? 1 : 3 + k));
        latency.begin(
                new View(view), new TimeoutPolicy(latency.delta()).timeouts(entered, finalized), new BlockTime(now));
    }

    private LatencyTrackerTest views(int count, long delayMillis) {
        for (int i = 0; i < count; i++) {
            view(delayMillis, 0);
        }
        return this;
    }

    @Test
    void aFastNetworkKeepsTheDeltaOfGenesis() {
        assertThat(latency.delta()).isEqualTo(DELTA);
        assertThat(views(20, 10).latency.delta()).isEqualTo(DELTA);
    }

    @Test
    void deltaIsOneAndAHalfTimesTheMedianDelay() {
        assertThat(views(16, 240).latency.delta()).isEqualTo(Duration.ofMillis(360));
    }

    @Test
    void aMinorityOfSlowLeadersDoesNotRaiseDelta() {
        for (int i = 0; i < 50; i++) {
            views(2, 10).view(370, 0);
            assertThat(latency.delta()).isEqualTo(DELTA);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSlowLeaderDoesNotRaiseDeltaByFinalizingTheOtherViewsBeforeTheyAreMeasured(boolean areEntered) {
        for (int turn = 0; turn < 20; turn++) {
            for (int other = 0; other < 3; other++) {
                if (areEntered) {
                    enter(0);
                } else {
                    view++;
                }
            }
            latency.finalized(new View(view), nullified -> false);
            assertThat(view(370, 0).latency.delta()).isEqualTo(DELTA);
        }
    }

    @Test
    void ofTwoMeasurementsTheSmallerCounts() {
        assertThat(view(370, 0).latency.delta()).isEqualTo(Duration.ofMillis(555));
        assertThat(view(10, 0).latency.delta()).isEqualTo(DELTA);
    }

    @Test
    void aSlowViewThatNeededLongerTimeoutsRaisesDeltaAtOnce() {
        assertThat(views(16, 10).view(600, 2).latency.delta()).isEqualTo(Duration.ofMillis(900));
    }

    @Test
    void aFastViewAfterFailedOnesLeavesDeltaUnchanged() {
        assertThat(views(16, 240).view(10, 2).latency.delta()).isEqualTo(Duration.ofMillis(360));
    }

    @Test
    void deltaFallsAgainAfterAFewFastViews() {
        assertThat(view(600, 2).views(2, 10).latency.delta()).isEqualTo(DELTA);
    }

    @Test
    void nullifiedViewsAreNotMeasured() {
        enter(0);
        now += 700;
        latency.notarized(new View(view), new BlockTime(now));
        latency.finalized(new View(view), nullified -> true);
        assertThat(latency.delta()).isEqualTo(DELTA);
    }

    @Test
    void measurementsAreClampedBetweenZeroAndTheViewsTimeout() {
        enter(0);
        latency.notarized(new View(view), new BlockTime(now + 3_600_000));
        latency.finalized(new View(view), nullified -> false);
        assertThat(latency.delta()).isEqualTo(DELTA.multipliedBy(9).dividedBy(2));

        enter(0);
        latency.notarized(new View(view), new BlockTime(now - 500));
        latency.finalized(new View(view), nullified -> false);
        assertThat(latency.delta()).isEqualTo(DELTA);
    }

    @Test
    void timersThatStartedEarlyMeasureFromThatStart() {
        view++;
        latency.begin(
                new View(view), new TimeoutPolicy(DELTA).timeouts(new View(1), View.ZERO), new BlockTime(now + 1_000));
        latency.startEarly(new View(view), new BlockTime(now));
        latency.notarized(new View(view), new BlockTime(now + 600));
        latency.finalized(new View(view), nullified -> false);
        assertThat(latency.delta()).isEqualTo(Duration.ofMillis(450));
    }
}
