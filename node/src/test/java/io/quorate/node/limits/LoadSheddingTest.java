package io.quorate.node.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** operations.md, Shares: untrusted peers get less while blocks are late for want of processor time, and only then. */
class LoadSheddingTest {
    private static final Duration IDLE = Duration.ofMillis(1);
    private static final Duration STARVED = Duration.ofMillis(30);

    private long nanos = -7;
    private boolean late;
    private final LoadShedding shedding = new LoadShedding(() -> late, () -> nanos);

    private int factorAfter(int seconds, Duration wakingDelay) {
        long end = nanos + Duration.ofSeconds(seconds).toNanos();
        while (nanos < end) {
            nanos += LoadShedding.INTERVAL.plus(wakingDelay).toNanos();
            shedding.sample();
        }
        return shedding.factor();
    }

    @Test
    void aBusyMachineWhoseBlocksAreOnTimeShedsNothing() {
        assertThat(factorAfter(600, STARVED)).isOne();
    }

    @Test
    void anIdleMachineOfAHaltedChainShedsNothing() {
        late = true;
        assertThat(factorAfter(600, IDLE)).isOne();
    }

    @Test
    void sharesShrinkWithinASecondAndGrowBackSlowly() {
        late = true;
        assertThat(factorAfter(1, STARVED)).isEqualTo(LoadShedding.MAX_FACTOR);

        late = false;
        assertThat(factorAfter(4, STARVED)).isEqualTo(LoadShedding.MAX_FACTOR);
        assertThat(factorAfter(7, STARVED)).isEqualTo(LoadShedding.MAX_FACTOR / 4);
        assertThat(factorAfter(15, STARVED)).isOne();
    }

    @Test
    void sharesGrowBackOnAHaltedChainOnceTheMachineHasTime() {
        late = true;
        assertThat(factorAfter(60, STARVED)).isEqualTo(LoadShedding.MAX_FACTOR);
        assertThat(factorAfter(30, IDLE)).isOne();
    }

    @Test
    void fewRequestsForStoredDataAreServedMeanwhile() {
        assertThat(shedding.admitsRequest()).isTrue();
        assertThat(shedding.admitsRequest()).isTrue();

        late = true;
        factorAfter(2, STARVED);
        assertThat(shedding.admitsRequest()).isTrue();
        factorAfter(1, STARVED);
        assertThat(shedding.admitsRequest()).isFalse();
        factorAfter(1, STARVED);
        assertThat(shedding.admitsRequest()).isTrue();
    }
}
