package io.quorate.sdk;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A time that has begun to run, and that several waits share. */
record TimeLimit(long beganNanos, long nanos) {
    /** Lasts for 292 years. */
    static TimeLimit none() {
        return new TimeLimit(System.nanoTime(), Long.MAX_VALUE);
    }

    static TimeLimit of(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the time limit must not be negative, but is " + time);
        }
        return new TimeLimit(System.nanoTime(), TimeUnit.NANOSECONDS.convert(time));
    }

    long nanosLeft() {
        return Math.max(0, nanos - (System.nanoTime() - beganNanos));
    }

    @Override
    public String toString() {
        return TimeUnit.NANOSECONDS.toMillis(nanos) + " ms";
    }
}
