package io.quorate.protocol.consensus;

import io.quorate.protocol.types.View;
import java.math.BigInteger;
import java.time.Duration;

/**
 * Computes all timeouts from Delta. See consensus.md, Timers and Idle.
 *
 * @param delta the assumed bound on delivery once the network is stable
 */
public record TimeoutPolicy(Duration delta) {
    /** The maximum timeout of a view. */
    public static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);

    /** The number of views without finality before the timeouts grow. */
    private static final int GRACE_VIEWS = 3;

    private static final BigInteger MAX_TIMEOUT_NANOS = BigInteger.valueOf(MAX_TIMEOUT.toNanos());

    /** From this exponent on, even a base of one nanosecond grows beyond {@link #MAX_TIMEOUT}. */
    private static final int MAX_EXPONENT = 60;

    /**
     * Checks the range.
     *
     * @throws IllegalArgumentException if {@code delta} is under 1 ms or over {@link #MAX_TIMEOUT}
     */
    public TimeoutPolicy {
        if (delta.compareTo(Duration.ofMillis(1)) < 0 || delta.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("Delta is from 1 ms to " + MAX_TIMEOUT.toSeconds() + " s, not " + delta);
        }
    }

    /**
     * The timeouts of one view. Both timers start at the same time.
     *
     * @param leader how long to wait for the leader's proposal: 2 Delta
     * @param view how long to wait for a certificate: 3 Delta
     * @param between the difference between the two: one Delta
     */
    public record Timeouts(Duration leader, Duration view, Duration between) {}

    /**
     * Returns the timeouts of a view.
     *
     * @param entered the view that is entered
     * @param finalized the view of the highest known finalization, {@link View#ZERO} at the epoch's start
     */
    public Timeouts timeouts(View entered, View finalized) {
        long k = backoffExponent(entered, finalized);
        return new Timeouts(scaled(2, k), scaled(3, k), scaled(1, k));
    }

    /**
     * Returns the exponent by which the timeouts grow: the number of views since the last finality, minus the views of
     * grace, and at least 0.
     */
    static long backoffExponent(View entered, View finalized) {
        // consensus.md, Timers: the timeouts grow until views succeed again. Neither view is negative, so the
        // difference cannot overflow.
        return Math.max(0, entered.number() - finalized.number() - GRACE_VIEWS);
    }

    /**
     * Returns how long a leader without transactions waits for one, although others have started their timers: Delta/2.
     */
    Duration grace() {
        return delta.dividedBy(2);
    }

    /** Returns the bound on a request and its answer: 2 Delta. */
    Duration roundTrip() {
        return scaled(2, 0);
    }

    /** Returns {@code factor * Delta * 1.5^k}, rounded down to a nanosecond and capped at {@link #MAX_TIMEOUT}. */
    private Duration scaled(int factor, long k) {
        int power = (int) Math.min(k, MAX_EXPONENT);
        BigInteger nanos = BigInteger.valueOf(delta.toNanos())
                .multiply(BigInteger.valueOf(factor))
                .multiply(BigInteger.valueOf(3).pow(power))
                .shiftRight(power);
        return Duration.ofNanos(nanos.min(MAX_TIMEOUT_NANOS).longValueExact());
    }
}
