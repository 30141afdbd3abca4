package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.View;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Estimates Delta from the message latency that this replica saw in recent final views. See consensus.md, Timers.
 *
 * <p>It uses the median, so that a minority of slow leaders does not affect the timeouts. If a view succeeded only
 * because its timeouts were longer than the estimate, the network has become slower, and earlier measurements are
 * dropped.
 */
final class LatencyTracker {
    /** The number of final views whose latency is kept. */
    private static final int MAX_SAMPLES = 16;

    /** The measurements of views that are not final yet. If there are too many, that of the lowest view is dropped. */
    private final TreeMap<View, Sample> open = new TreeMap<>();

    private final Deque<Duration> last = new ArrayDeque<>();
    private View decided = View.ZERO;
    private Duration minDelta;
    private Duration delta;

    private static final class Sample {
        private final Duration base;
        private final TimeoutPolicy.Timeouts timeouts;
        private BlockTime start;
        /**
         * The delay of one message: half the time from the start to the notarization, which takes a proposal and a
         * vote. It is negative until there is a notarization.
         */
        private Duration delay = Duration.ofMillis(-1);

        Sample(Duration base, TimeoutPolicy.Timeouts timeouts, BlockTime start) {
            this.base = base;
            this.timeouts = timeouts;
            this.start = start;
        }
    }

    /** Creates a tracker whose estimate begins at the Delta of the epoch, and never falls below it. */
    LatencyTracker(Duration minDelta) {
        this.minDelta = minDelta;
        this.delta = minDelta;
    }

    /** Returns the current estimate of Delta, from which timeouts are computed. */
    Duration delta() {
        return delta;
    }

    /** Begins to measure a view. Its timers run from {@code start}, unless {@link #startEarly} moves that forward. */
    void begin(View view, TimeoutPolicy.Timeouts timeouts, BlockTime start) {
        open.put(view, new Sample(delta, timeouts, start));
        if (open.size() > ConsensusConfig.WINDOW) {
            open.pollFirstEntry();
        }
    }

    /** Records that the timers of a view were started early. */
    void startEarly(View view, BlockTime now) {
        Sample sample = open.get(view);
        if (sample != null && sample.start.isAfter(now)) {
            sample.start = now;
        }
    }

    /** Ends the measurement of a view, because its notarization is known. */
    void notarized(View view, BlockTime now) {
        Sample sample = open.get(view);
        if (sample != null && sample.delay.isNegative()) {
            Duration half = Duration.ofMillis(Math.max(0, now.millis() - sample.start.millis()))
                    .dividedBy(2);
            sample.delay = half.compareTo(sample.timeouts.view()) < 0 ? half : sample.timeouts.view();
        }
    }

    /**
     * Updates the estimate from the views up to {@code upTo}, which are now decided. Nullified views are left out,
     * because they measure a timeout and not the network.
     */
    void finalized(View upTo, Predicate<View> nullified) {
        long first = Math.max(decided.number(), upTo.number() - ConsensusConfig.WINDOW) + 1;
        for (View view = new View(first); !view.isAfter(upTo); view = view.next()) {
            if (nullified.test(view)) {
                continue;
            }
            Sample sample = open.get(view);
            if (sample == null || sample.delay.isNegative()) {
                // A peer can hurry this replica past the fast views. If those did not count, it could choose the
                // measurements.
                add(Duration.ZERO);
            } else {
                add(sample);
            }
        }
        decided = upTo;
        open.headMap(upTo, true).clear();
        delta = median();
    }

    /** Adopts the Delta of a new epoch. Open measurements are dropped, because the views are numbered from 1 again. */
    void beginEpoch(Duration epochDelta) {
        open.clear();
        decided = View.ZERO;
        minDelta = epochDelta;
        delta = median();
    }

    private void add(Sample sample) {
        boolean lengthened = sample.timeouts.between().compareTo(sample.base) > 0;
        if (lengthened && sample.delay.compareTo(sample.base) > 0) {
            last.clear();
        }
        add(sample.delay);
    }

    private void add(Duration delay) {
        if (last.size() == MAX_SAMPLES) {
            last.removeFirst();
        }
        last.addLast(delay);
    }

    private Duration median() {
        if (last.isEmpty()) {
            return minDelta;
        }
        List<Duration> sorted = last.stream().sorted().toList();
        Duration estimate = sorted.get((sorted.size() - 1) / 2).multipliedBy(3).dividedBy(2);
        if (estimate.compareTo(TimeoutPolicy.MAX_TIMEOUT) > 0) {
            return TimeoutPolicy.MAX_TIMEOUT;
        }
        return estimate.compareTo(minDelta) > 0 ? estimate : minDelta;
    }
}
