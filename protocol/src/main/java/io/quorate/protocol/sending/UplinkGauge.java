package io.quorate.protocol.sending;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Judges from samples of the sockets whether the node's link to its peers is full (network.md, Sending). It only reports, and
 * no rule depends on it. Thread-safe.
 */
public final class UplinkGauge {
    private static final int SAMPLES = 10;
    private static final int FULL_SAMPLES = 7;

    /** A link stays full until fewer samples than this are, so that the finding does not come and go with the views. */
    private static final int STILL_FULL_SAMPLES = 3;

    /** The share of the stated uplink at which the link counts as full. Gossip and answers are held to three quarters. */
    private static final double FULL_SHARE = 0.7;

    /**
     * A link that was full in most of ten samples, and has not recovered since.
     *
     * @param megabits what it carried meanwhile, in Mbit/s, without the headers of TLS and TCP
     * @param stated the operator's {@code --uplink}, if given
     */
    public record Congestion(double megabits, OptionalInt stated) {
        public boolean isSlowerThanStated() {
            return stated.isPresent() && megabits < FULL_SHARE * stated.getAsInt();
        }
    }

    /**
     * What a link has carried in the last ten samples.
     *
     * @param megabits in Mbit/s, without the headers of TLS and TCP
     * @param stated the operator's {@code --uplink}, if given
     */
    public record Usage(double megabits, OptionalInt stated) {}

    private record Interval(long nanos, long bytes, boolean isFull) {}

    private final OptionalInt stated;
    private final Deque<Interval> intervals = new ArrayDeque<>();
    private long sampledAt;
    private boolean isFull;

    UplinkGauge(OptionalInt stated, long now) {
        this.stated = stated;
        this.sampledAt = now;
    }

    /**
     * @param bytes sent since the last sample
     * @param isBackedUp whether bytes wait for the sockets of most parties
     */
    synchronized void add(long now, long bytes, boolean isBackedUp) {
        long nanos = Math.max(1, now - sampledAt);
        sampledAt = now;
        boolean isNearStated = stated.isPresent() && megabits(bytes, nanos) >= FULL_SHARE * stated.getAsInt();
        intervals.addLast(new Interval(nanos, bytes, isBackedUp || isNearStated));
        if (intervals.size() > SAMPLES) {
            intervals.removeFirst();
        }
        isFull = intervals.stream().filter(Interval::isFull).count() >= (isFull ? STILL_FULL_SAMPLES : FULL_SAMPLES);
    }

    /** Returns the congestion, if there is one now. */
    public synchronized Optional<Congestion> congestion() {
        List<Interval> full = intervals.stream().filter(Interval::isFull).toList();
        if (!isFull) {
            return Optional.empty();
        }
        return Optional.of(new Congestion(megabits(full), stated));
    }

    /** Returns what the link has carried lately, or nothing before the first sample. */
    public synchronized Optional<Usage> usage() {
        return intervals.isEmpty() ? Optional.empty() : Optional.of(new Usage(megabits(intervals), stated));
    }

    private static double megabits(Collection<Interval> intervals) {
        return megabits(
                intervals.stream().mapToLong(Interval::bytes).sum(),
                intervals.stream().mapToLong(Interval::nanos).sum());
    }

    private static double megabits(long bytes, long nanos) {
        return 8e3 * bytes / nanos;
    }
}
