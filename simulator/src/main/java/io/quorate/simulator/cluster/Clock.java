package io.quorate.simulator.cluster;

import io.quorate.protocol.types.BlockTime;
import java.time.Duration;

/** The clock of a node, which may be ahead or behind and may run fast or slow. */
final class Clock {
    private static final long MILLION = 1_000_000;

    private final long startMillis;
    /** How far the clock was ahead when its rate last changed, and the time of that change. */
    private long aheadMicros;

    private long sinceMicros;
    private long perMillion;

    Clock(long startMillis) {
        this.startMillis = startMillis;
    }

    void jump(long byMillis) {
        aheadMicros += byMillis * 1_000;
    }

    /**
     * Changes the rate of the clock to a number of millionths above real time. The time that it shows now does not
     * jump.
     */
    void drift(long millionths, long nowMicros) {
        aheadMicros += times(nowMicros - sinceMicros, perMillion, MILLION);
        sinceMicros = nowMicros;
        perMillion = millionths;
    }

    /** Corrects the clock and its rate. */
    void adjust() {
        aheadMicros = 0;
        perMillion = 0;
    }

    BlockTime at(long micros) {
        long local = micros + aheadMicros + times(micros - sinceMicros, perMillion, MILLION);
        return new BlockTime(Math.max(0, startMillis + Math.floorDiv(local, 1_000)));
    }

    /** Real duration of a timer that this clock measures, in microseconds. */
    long realMicros(Duration delay) {
        return times(delay.toNanos() / 1_000, MILLION, MILLION + perMillion);
    }

    /** {@code micros * factor / divisor}, rounded towards zero, without an overflow of the product. */
    private static long times(long micros, long factor, long divisor) {
        return micros / divisor * factor + micros % divisor * factor / divisor;
    }
}
