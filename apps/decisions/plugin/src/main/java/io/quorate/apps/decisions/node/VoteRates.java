package io.quorate.apps.decisions.node;

import io.quorate.network.memory.BoundedMap;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Limits the votes of each instance in any minute (rpc.md). Tracks at most {@link #MAX_INSTANCES} instances and evicts
 * the one that voted longest ago. Thread-safe.
 */
final class VoteRates {
    static final int MAX_INSTANCES = 10_000;

    private static final long WINDOW = Duration.ofMinutes(1).toNanos();

    private final int votesPerMinute;
    private final LongSupplier nanos;
    private final Map<String, VoteTimes> byInstance = BoundedMap.lru(MAX_INSTANCES);

    VoteRates(int votesPerMinute, LongSupplier nanos) {
        this.votesPerMinute = votesPerMinute;
        this.nanos = nanos;
    }

    /** Counts a vote. If the instance has reached its limit, returns the nanoseconds until its next vote instead. */
    synchronized OptionalLong count(String instance) {
        long now = nanos.getAsLong();
        return byInstance.computeIfAbsent(instance, _ -> new VoteTimes()).count(now);
    }

    /** Ring buffer of the times of an instance's last votes. It grows on demand. */
    private final class VoteTimes {
        private long[] times = new long[Math.min(votesPerMinute, 4)];
        private int first;
        private int size;

        OptionalLong count(long now) {
            while (size > 0 && now - times[first] >= WINDOW) {
                first = (first + 1) % times.length;
                size--;
            }
            if (size == votesPerMinute) {
                return OptionalLong.of(times[first] + WINDOW - now);
            }
            if (size == times.length) {
                grow();
            }
            times[(first + size) % times.length] = now;
            size++;
            return OptionalLong.empty();
        }

        private void grow() {
            long[] larger = new long[(int) Math.min(votesPerMinute, 2L * times.length)];
            for (int i = 0; i < size; i++) {
                larger[i] = times[(first + i) % times.length];
            }
            times = larger;
            first = 0;
        }
    }
}
