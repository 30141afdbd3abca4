package io.quorate.node.health;

import io.quorate.protocol.consensus.ConsensusConfig;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/**
 * Estimates the offset of one validator's clock from the timestamps of its proposals, in milliseconds. Not thread-safe.
 *
 * <p>A block carries its proposer's time only if that is later than the parent's (consensus.md, Blocks and execution).
 * Otherwise it carries the parent's, which is an upper bound.
 */
final class ClockSamples {
    /** Latency makes a clock look slow, so the highest of several samples counts. */
    private static final int MAX_SAMPLES = 8;
    /** Fewer samples may all come from blocks that were retransmitted after a stall. */
    private static final int MIN_SAMPLES = 3;
    /** Queued blocks arrive in a burst, so those of one second form one sample. */
    private static final long SAMPLE_MILLIS = 1_000;
    /** A clock must look slow for this long, because a node that has just started or was paused reads old blocks. */
    private static final long SLOW_MILLIS = (MAX_SAMPLES - 1) * SAMPLE_MILLIS;
    /** A Byzantine leader can choose any timestamp. Sums of offsets must not overflow. */
    private static final long MAX_AHEAD_MILLIS = Duration.ofDays(36_500).toMillis();
    /** Half of what validators tolerate. */
    private static final Duration MAX_SKEW = ConsensusConfig.CLOCK_TOLERANCE.dividedBy(2);

    private final Deque<Sample> samples = new ArrayDeque<>();

    /** How far a leader's clock was ahead of this one; an upper bound unless exact. */
    private record Sample(long at, long ahead, boolean exact) {
        /** The better of two measurements, with the time of this one. */
        Sample with(Sample later) {
            boolean better = exact == later.exact ? later.ahead > ahead : later.exact;
            return better ? new Sample(at, later.ahead, later.exact) : this;
        }
    }

    /** Bounds on how far a clock is ahead of this one. */
    record Range(long low, long high) {
        /** Clocks that differ by less agree. */
        private static final long TOLERANCE = 500;

        private static final long NONE = Long.MIN_VALUE / 4;

        private static Range of(Collection<Sample> samples) {
            LongSummaryStatistics exact = samples.stream()
                    .filter(Sample::exact)
                    .mapToLong(Sample::ahead)
                    .summaryStatistics();
            return exact.getCount() > 0
                    ? new Range(exact.getMax(), exact.getMax())
                    : new Range(
                            NONE,
                            samples.stream().mapToLong(Sample::ahead).max().orElse(0));
        }

        /** How far the clock is ahead of another one, at least. */
        long aheadOf(long other) {
            return other < low ? low - other : Math.min(0, high - other);
        }

        boolean agrees(long time) {
            return Math.abs(aheadOf(time)) <= TOLERANCE;
        }
    }

    static boolean isSkewed(Duration offset) {
        return offset.abs().compareTo(MAX_SKEW) > 0;
    }

    /** Records a proposal that arrived at {@code now} by the local clock. */
    void add(long now, long blockTime, long parentTime) {
        Sample sample = new Sample(now, Math.min(blockTime - now, MAX_AHEAD_MILLIS), blockTime > parentTime);
        boolean burst = !samples.isEmpty() && Math.abs(now - samples.getLast().at()) < SAMPLE_MILLIS;
        samples.addLast(burst ? samples.removeLast().with(sample) : sample);
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
    }

    /** The offset from the local clock, once there are enough samples. */
    Optional<Range> estimate() {
        if (samples.size() < MIN_SAMPLES) {
            return Optional.empty();
        }
        boolean sustained = samples.size() == MAX_SAMPLES
                || samples.getLast().at() - samples.getFirst().at() >= SLOW_MILLIS;
        return Optional.of(Range.of(samples)).filter(range -> sustained || range.aheadOf(0) >= -Range.TOLERANCE);
    }

    /**
     * How far the time on which most clocks agree is ahead of the local clock, which wins a tie. Empty if there are too
     * few estimates to tell local skew from remote skew.
     */
    static Optional<Long> majority(Collection<Range> clocks, int validators) {
        if (clocks.size() < Math.max(validators / 2, Math.min(2, validators - 1))) {
            return Optional.empty();
        }
        long best = 0;
        long most = 1 + agreeing(clocks, 0);
        for (Range clock : clocks) {
            long agreeing = agreeing(clocks, clock.high());
            if (agreeing > most || (agreeing == most && best != 0 && Math.abs(clock.high()) < Math.abs(best))) {
                most = agreeing;
                best = clock.high();
            }
        }
        return Optional.of(best);
    }

    private static long agreeing(Collection<Range> clocks, long time) {
        return clocks.stream().filter(clock -> clock.agrees(time)).count();
    }
}
