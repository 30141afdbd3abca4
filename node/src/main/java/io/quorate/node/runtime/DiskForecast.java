package io.quorate.node.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Predicts when a disk will be full, by a least-squares line through one sample a minute of the last day. A day evens out
 * the daily course of the load, and the steps in which compaction, pruning and snapshots free space. Not thread-safe.
 */
final class DiskForecast {
    private static final long SAMPLE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_SAMPLES = 24 * 60;
    private static final int MIN_SAMPLES = 10;

    /** A line that reaches further is only noise. */
    private static final Duration HORIZON = Duration.ofDays(36_500);

    private record Sample(long nanos, long bytes) {}

    private final Deque<Sample> samples = new ArrayDeque<>();
    private double bytesPerSecond;

    /** Takes the space that is left now, and returns for how long it will last, unless it does not shrink. */
    Optional<Duration> timeLeft(long nanos, long bytes) {
        if (samples.isEmpty() || nanos - samples.getLast().nanos() >= SAMPLE_NANOS) {
            samples.addLast(new Sample(nanos, bytes));
            if (samples.size() > MAX_SAMPLES) {
                samples.removeFirst();
            }
            bytesPerSecond = samples.size() < MIN_SAMPLES ? 0 : -slope();
        }
        double seconds = Math.max(0, bytes) / bytesPerSecond;
        return bytesPerSecond > 0 && seconds < HORIZON.toSeconds()
                ? Optional.of(Duration.ofSeconds(Math.round(seconds)))
                : Optional.empty();
    }

    /** In bytes a second. */
    private double slope() {
        Sample first = samples.getFirst();
        double meanSeconds = samples.stream()
                .mapToDouble(sample -> (sample.nanos() - first.nanos()) / 1e9)
                .average()
                .orElseThrow();
        double covariance = 0;
        double variance = 0;
        for (Sample sample : samples) {
            double seconds = (sample.nanos() - first.nanos()) / 1e9 - meanSeconds;
            covariance += seconds * (sample.bytes() - first.bytes());
            variance += seconds * seconds;
        }
        return covariance / variance;
    }
}
