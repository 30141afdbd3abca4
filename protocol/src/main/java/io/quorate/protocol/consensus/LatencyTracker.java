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
    /** Number of final views whose latency is kept. */
    private static final int MAX_SAMPLES = 16;

    /** Measurements of views that are not final yet. If there are too many, the lowest view is dropped. */
    private final TreeMap<View, Sample> open = new TreeMap<>();

    private final Deque<Duration> last = new ArrayDeque<>();
    private Duration minDelta;
    private Duration delta;

    private static final class Sample {
        private final Duration base;
        private final TimeoutPolicy.Timeouts timeouts;
        private BlockTime start;
        /** Half the time from the start to the notarization; negative until there is one. */
        private Duration delay = Duration.ofMillis(-1);

        Sample(Duration base, TimeoutPolicy.Timeouts timeouts, BlockTime start) {
            this.base = base;
            this.timeouts = timeouts;
            this.start = start;
        }
    }

    /** Starts with the Delta of the epoch, which is also the minimum. */
    LatencyTracker(Duration minDelta) {
        this.minDelta = minDelta;
        this.delta = minDelta;
    }

    /** The current estimate of Delta, from which timeouts are computed. */
    Duration delta() {
        return delta;
    }

    /** Called when a view is entered. Its timers run from {@code start}, or earlier: see {@link #startEarly}. */
    void begin(View view, TimeoutPolicy.Timeouts timeouts, BlockTime start) {
        open.put(view, new Sample(delta, timeouts, start));
        if (open.size() > ConsensusConfig.WINDOW) {
            open.pollFirstEntry();
        }
    }

    /** Called when a view's timers are started early. */
    void startEarly(View view, BlockTime now) {
        Sample sample = open.get(view);
        if (sample != null && sample.start.isAfter(now)) {
            sample.start = now;
        }
    }

    /** Called when the notarization of a view is known. */
    void notarized(View view, BlockTime now) {
        Sample sample = open.get(view);
        if (sample != null && sample.delay.isNegative()) {
            Duration half = Duration.ofMillis(Math.max(0, now.millis() - sample.start.millis()))
                    .dividedBy(2);
            sample.delay = half.compareTo(sample.timeouts.view()) < 0 ? half : sample.timeouts.view();
        }
    }

    /** Called when all views up to {@code upTo} are decided. The latency of those that were not nullified is used. */
    void finalized(View upTo, Predicate<View> nullified) {
        var decided = open.headMap(upTo, true);
        decided.forEach((view, sample) -> {
            if (!sample.delay.isNegative() && !nullified.test(view)) {
                add(sample);
            }
        });
        decided.clear();
        delta = median();
    }

    /** Called when an epoch begins, with its Delta. Its views are numbered from 1 again. */
    void beginEpoch(Duration epochDelta) {
        open.clear();
        minDelta = epochDelta;
        delta = median();
    }

    private void add(Sample sample) {
        boolean lengthened = sample.timeouts.between().compareTo(sample.base) > 0;
        if (lengthened && sample.delay.compareTo(sample.base) > 0) {
            last.clear();
        } else if (last.size() == MAX_SAMPLES) {
            last.removeFirst();
        }
        last.addLast(sample.delay);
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
