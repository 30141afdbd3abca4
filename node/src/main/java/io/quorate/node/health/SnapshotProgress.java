package io.quorate.node.health;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** How far a node is with a snapshot that it fetches, and how long the rest takes at the rate so far. Thread-safe. */
public final class SnapshotProgress {
    /** About the share of the time that the download takes. In the rest the node builds the tree, which reports nothing. */
    private static final double DOWNLOAD_SHARE = 0.8;

    private static final double ALMOST_DONE = 0.99;

    private final LongSupplier nanos;

    /** The first report of this download, which may resume an earlier one, and the latest. */
    private Optional<Report> first = Optional.empty();

    private Report latest = new Report(0, 0);

    private record Report(long nanos, double done) {}

    /** @param nanos a monotonic clock */
    public SnapshotProgress(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Forgets the download, because it has ended or another one begins. */
    public synchronized void reset() {
        first = Optional.empty();
        latest = new Report(0, 0);
    }

    /** Records the share of the state that has arrived, from 0 to 1. It begins at 0 again for the entries of logs. */
    public synchronized void staged(double share) {
        if (share == 0) {
            reset();
        }
        latest = new Report(nanos.getAsLong(), Math.max(latest.done(), DOWNLOAD_SHARE * share));
        first = first.or(() -> Optional.of(latest));
    }

    /** The share of the work that is done; 0 without a download. */
    public synchronized double done() {
        double unreported = isBuilding() ? rate() * (nanos.getAsLong() - latest.nanos()) : 0;
        return Math.min(ALMOST_DONE, latest.done() + unreported);
    }

    /** Empty until the download has advanced. It grows while no peer answers. */
    public synchronized Optional<Duration> timeLeft() {
        double rate = rate();
        return rate > 0 ? Optional.of(Duration.ofNanos((long) ((1 - done()) / rate))) : Optional.empty();
    }

    /** Words to follow "fetching a snapshot", such as " (42 % done, about 3 min left)"; none while the time is unknown. */
    public synchronized String suffix() {
        return timeLeft()
                .map(left -> " (" + (int) (100 * done()) + " % done, about " + rounded(left) + " left)")
                .orElse("");
    }

    private boolean isBuilding() {
        return latest.done() >= DOWNLOAD_SHARE;
    }

    /** The share of the work in a nanosecond. */
    private double rate() {
        long end = isBuilding() ? latest.nanos() : nanos.getAsLong();
        return first.map(begin -> (latest.done() - begin.done()) / Math.max(1, end - begin.nanos()))
                .orElse(0.0);
    }

    private static String rounded(Duration time) {
        if (time.toHours() >= 2) {
            return time.plusMinutes(30).toHours() + " h";
        }
        return time.toMinutes() >= 2 ? time.plusSeconds(30).toMinutes() + " min" : (time.toSeconds() + 1) + " s";
    }
}
