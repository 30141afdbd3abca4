package io.quorate.node.log;

import io.quorate.network.memory.BoundedMap;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/**
 * Limits the log lines that others can cause, or that a lasting problem repeats (monitor.md, Logs). Each subject gets a
 * number of lines in an interval that begins with its first event, and further events are only counted. Of too many
 * subjects, the least recent is forgotten, so a subject that strangers choose needs a second limit. Thread-safe.
 */
public final class LogRateLimit {
    /** The usual limit for events that others can cause. */
    public static final int MAX_PER_MINUTE = 60;

    private static final int MAX_SUBJECTS = 4_096;

    private final int lines;
    private final long intervalNanos;
    private final LongSupplier nanoClock;
    private final Map<String, Count> counts = BoundedMap.lru(MAX_SUBJECTS);

    private static final class Count {
        long sinceNanos;
        long events;
        /** The events of past intervals that were neither logged nor reported yet. */
        long suppressed;
    }

    /** Allows each subject this many lines in an interval of the clock. */
    public LogRateLimit(int lines, Duration interval, LongSupplier nanoClock) {
        this.lines = lines;
        this.intervalNanos = interval.toNanos();
        this.nanoClock = nanoClock;
    }

    /** Allows each subject {@link #MAX_PER_MINUTE} lines a minute. */
    public LogRateLimit(LongSupplier nanoClock) {
        this(MAX_PER_MINUTE, Duration.ofMinutes(1), nanoClock);
    }

    /** Counts an event, and returns whether to log it. */
    public synchronized boolean tryLog(String subject) {
        return ++advance(counts.computeIfAbsent(subject, first -> new Count())).events <= lines;
    }

    /** Whether the subject has used up its lines. This counts no event. */
    synchronized boolean isExhausted(String subject) {
        Count count = counts.get(subject);
        return count != null && advance(count).events >= lines;
    }

    /** Reports, once, how many events of each subject were not logged in the intervals that have ended. */
    synchronized void reportSuppressed(ObjLongConsumer<String> report) {
        counts.forEach((subject, count) -> {
            if (advance(count).suppressed > 0) {
                report.accept(subject, count.suppressed);
                count.suppressed = 0;
            }
        });
    }

    /**
     * Logs how many events a limit per minute has suppressed. Each line begins with a subject, such as "peers were
     * banned", and ends with the advice, which says how to see those events.
     */
    public void summarize(String advice, Consumer<String> log) {
        reportSuppressed((what, count) -> log.accept(what + " " + count + " more times in the last minute; " + advice));
    }

    /** Forgets all events. */
    public synchronized void reset() {
        counts.clear();
    }

    private Count advance(Count count) {
        long now = nanoClock.getAsLong();
        if (count.events == 0 || now - count.sinceNanos >= intervalNanos) {
            count.suppressed += Math.max(0, count.events - lines);
            count.events = 0;
            count.sinceNanos = now;
        }
        return count;
    }
}
