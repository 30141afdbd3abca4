package io.quorate.cli.bench;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * Result of the measured phase.
 *
 * @param nanos duration of the phase
 * @param gapNanos longest time in the phase without a final transaction
 * @param failureLatency that of the transactions that were refused, or failed otherwise
 * @param errors number of failed transactions by kind
 */
record Measurement(
        long nanos,
        long gapNanos,
        Counts counts,
        Latency latency,
        Latency failureLatency,
        SortedMap<String, Long> errors) {
    /** Copies the map. */
    Measurement {
        errors = Collections.unmodifiableSortedMap(new TreeMap<>(errors));
    }

    /**
     * Numbers of transactions.
     *
     * @param sent all transactions, including the warm-up
     * @param finals sent transactions that became final and succeeded
     * @param finalsInTime those that became final during the measured phase
     * @param pending sent transactions that were neither final nor failed at the end
     * @param unsent transactions that were due but never sent, because no connection was free
     */
    record Counts(long sent, long finals, long finalsInTime, long pending, long unsent) {}

    /**
     * Latency in milliseconds, from the scheduled time of sending to the answer. All
     * values are 0 if there is none.
     *
     * @param count number of transactions
     */
    record Latency(long count, double mean, double p50, double p90, double p99, double p999, double max) {
        private static final double MICROS_PER_MILLI = 1_000.0;

        static Latency of(Histogram micros) {
            return new Latency(
                    micros.getTotalCount(),
                    micros.getTotalCount() == 0 ? 0 : micros.getMean() / MICROS_PER_MILLI,
                    at(micros, 50),
                    at(micros, 90),
                    at(micros, 99),
                    at(micros, 99.9),
                    micros.getMaxValue() / MICROS_PER_MILLI);
        }

        private static double at(Histogram micros, double percentile) {
            return micros.getTotalCount() == 0 ? 0 : micros.getValueAtPercentile(percentile) / MICROS_PER_MILLI;
        }
    }

    double perSecond() {
        return nanos == 0 ? 0 : counts.finalsInTime() * 1e9 / nanos;
    }

    long failed() {
        return errors.values().stream().mapToLong(Long::longValue).sum();
    }
}
