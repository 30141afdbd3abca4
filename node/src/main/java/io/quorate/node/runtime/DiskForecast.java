package io.quorate.node.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Predicts when a disk will be full, by a least-squares line through one sample a minute of the last day. A day evens out
 * the daily course of the load, and the steps in which compaction, pruning and snapshots free space. Any line takes one large
 * file for a rate, so the rate also has to show when the few largest changes are disregarded. Not thread-safe.
 */
final class DiskForecast {
    private static final long SAMPLE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_SAMPLES = 24 * 60;
    private static final int MIN_SAMPLES = 10;

    /** The samples fall into this many periods, which last an hour once there is a day of them. */
    private static final int PERIODS = 24;

    /** In this many periods, the space may have changed by a step. A file that is being written may span two. */
    private static final int STEPS = 3;

    /** A line that reaches further is only noise. */
    private static final Duration HORIZON = Duration.ofDays(36_500);

    /** The size of some file systems, such as ZFS, varies all the time. Only a change by this part of it is a resize. */
    private static final double RESIZE = 0.01;

    /** @param bytes the space that would be left if the disk had never been resized */
    private record Sample(long nanos, long bytes, long size) {}

    private final Deque<Sample> samples = new ArrayDeque<>();
    private double bytesPerSecond;
    private long addedBytes;

    /** Takes the space that is left now and the size of the disk, and returns for how long the space will last, unless it does not shrink. */
    Optional<Duration> timeLeft(long nanos, long bytes, long size) {
        if (samples.isEmpty() || nanos - samples.getLast().nanos() >= SAMPLE_NANOS) {
            samples.addLast(sample(nanos, bytes, size));
            if (samples.size() > MAX_SAMPLES) {
                samples.removeFirst();
            }
            bytesPerSecond = samples.size() < MIN_SAMPLES ? 0 : Math.min(-slope(), lossWithoutSteps());
        }
        double seconds = Math.max(0, bytes) / bytesPerSecond;
        return bytesPerSecond > 0 && seconds < HORIZON.toSeconds()
                ? Optional.of(Duration.ofSeconds(Math.round(seconds)))
                : Optional.empty();
    }

    /** A resize says nothing about the rate, which is taken to have gone on during that minute. */
    private Sample sample(long nanos, long bytes, long size) {
        Sample last = samples.peekLast();
        if (last != null && Math.abs(size - last.size()) > RESIZE * last.size()) {
            addedBytes = bytes - last.bytes() + Math.round(bytesPerSecond * (nanos - last.nanos()) / 1e9);
        }
        return new Sample(nanos, bytes - addedBytes, size);
    }

    /** The winsorized mean of the periods' losses, in bytes a second: the extreme ones count like the next in rank. */
    private double lossWithoutSteps() {
        List<Sample> all = List.copyOf(samples);
        int intervals = all.size() - 1;
        int periods = Math.min(PERIODS, intervals);
        double[] losses = new double[periods];
        for (int period = 0; period < periods; period++) {
            Sample from = all.get(period * intervals / periods);
            Sample to = all.get((period + 1) * intervals / periods);
            losses[period] = (from.bytes() - to.bytes()) / ((to.nanos() - from.nanos()) / 1e9);
        }
        Arrays.sort(losses);
        return Arrays.stream(losses)
                .map(loss -> Math.max(losses[STEPS], Math.min(losses[periods - 1 - STEPS], loss)))
                .average()
                .orElseThrow();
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
