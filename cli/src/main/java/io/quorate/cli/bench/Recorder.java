package io.quorate.cli.bench;

import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * Collects the outcomes of transactions. The measured phase lasts from the end of the warm-up to the stop. Latency
 * covers the transactions scheduled in that phase, whenever they became final. Throughput covers those that became
 * final in that phase, whenever they were sent. Failures are counted during the whole run. Not thread-safe.
 */
final class Recorder {
    /** Maximum number of separate error kinds; all others count as {@link #OTHER}. */
    static final int MAX_KINDS = 64;

    static final String OTHER = "OTHER";

    private static final int DIGITS = 3;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final long MAX_MICROS = 3_600_000_000L;

    private final Histogram micros = new Histogram(1, MAX_MICROS, DIGITS);
    private final Histogram failureMicros = new Histogram(1, MAX_MICROS, DIGITS);
    private final SortedMap<String, Long> errors = new TreeMap<>();
    private final long from;
    private long until = Long.MAX_VALUE;
    private long sent;
    private long ended;
    private long finals;
    private long finalsInTime;
    private long lastFinal;
    private long longestGap;

    /**
     * Starts to count.
     *
     * @param from end of the warm-up, in nanoseconds of the timeline
     */
    Recorder(long from) {
        this.from = from;
        this.lastFinal = from;
    }

    void sent(int count) {
        sent += count;
    }

    /**
     * A transaction has ended.
     *
     * @param intended the time at which it was scheduled to be sent
     */
    void ended(long intended, long now, TransactionOutcome transactionOutcome) {
        ended++;
        if (intended >= from && intended <= until) {
            (transactionOutcome instanceof TransactionOutcome.Failed ? failureMicros : micros)
                    .recordValue(Math.min(MAX_MICROS, Math.max(0, now - intended) / NANOS_PER_MICRO));
        }
        if (transactionOutcome instanceof TransactionOutcome.Failed failed) {
            boolean full = errors.size() >= MAX_KINDS && !errors.containsKey(failed.kind());
            errors.merge(full ? OTHER : failed.kind(), 1L, Long::sum);
            return;
        }
        finals++;
        if (now >= from && now <= until) {
            finalsInTime++;
            longestGap = Math.max(longestGap, now - lastFinal);
            lastFinal = now;
        }
    }

    /** Ends the measured phase. Pending transactions may still end. */
    void stop(long now) {
        until = Math.max(from, Math.min(until, now));
    }

    long pending() {
        return sent - ended;
    }

    /** Number of transactions that became final in the measured phase so far. */
    long finalsInTime() {
        return finalsInTime;
    }

    Measurement result(long now, long unsent) {
        long end = Math.max(from, Math.min(now, until));
        return new Measurement(
                end - from,
                Math.max(longestGap, end - lastFinal),
                new Measurement.Counts(sent, finals, finalsInTime, pending(), unsent),
                Measurement.Latency.of(micros),
                Measurement.Latency.of(failureMicros),
                new TreeMap<>(errors));
    }
}
