package io.quorate.protocol.limits;

import io.quorate.protocol.port.ExecutionTimer;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reports the members whose transactions keep taking far longer than their work (ledger.md, Work). It measures the
 * thread's processor time, which excludes pauses for garbage collection, the disk and other threads. Thread-safe.
 */
final class SlowCalls implements ExecutionTimer {
    /** A unit is about a nanosecond, and the timers allow for a machine that is four times as slow. */
    private static final long NANOS_PER_UNIT = 5;

    /** A few reads that miss the cache take many times the work of a small transaction. */
    private static final long NANOS_PER_TRANSACTION = 250_000;

    /** This covers loading and compiling the code, which the first callers after a start would be blamed for. */
    private static final long TOLERATED_NANOS = Duration.ofSeconds(5).toNanos();

    /** No single event, such as the suspension of a virtual machine, is enough for a report. */
    private static final long MAX_NANOS_AT_ONCE = TOLERATED_NANOS / 5;

    /** An excess shrinks by this fraction of the time that passes. */
    private static final long DECAY_DIVISOR = 20;

    private record Excess(long nanos, long since) {
        long at(long now) {
            return Math.max(0, nanos - (now - since) / DECAY_DIVISOR);
        }
    }

    private final WorkClocks clocks;
    private final Offenders offenders;
    private final Map<String, Excess> byMember = new TreeMap<>();

    SlowCalls(WorkClocks clocks, Offenders offenders) {
        this.clocks = clocks;
        this.offenders = offenders;
    }

    @Override
    public Laps start() {
        return new Laps() {
            private long lapBegan = clocks.nanos().getAsLong();

            // The processor time when the lap began, or more.
            private long used = clocks.cpuNanos().getAsLong();

            @Override
            public void executed(String member, long work) {
                long now = clocks.nanos().getAsLong();
                long allowed = NANOS_PER_TRANSACTION + NANOS_PER_UNIT * work;
                // Reading the processor time takes a system call, so the elapsed time stands for it where that is short
                // enough.
                long total = now - lapBegan <= allowed
                        ? used + now - lapBegan
                        : clocks.cpuNanos().getAsLong();
                add(member, Math.min(total - used - allowed, MAX_NANOS_AT_ONCE), now);
                used = total;
                lapBegan = now;
            }
        };
    }

    /** Fast transactions make up for earlier slow ones, so that the outliers of a busy member do not add up. */
    private synchronized void add(String member, long nanos, long now) {
        if (nanos <= 0 && byMember.isEmpty()) {
            return;
        }
        long total = byMember.getOrDefault(member, new Excess(0, now)).at(now) + nanos;
        if (total > TOLERATED_NANOS) {
            offenders.executedSlowly(member);
        }
        if (total > 0) {
            byMember.put(member, new Excess(Math.min(total, TOLERATED_NANOS), now));
        } else {
            byMember.remove(member);
        }
    }
}
