package io.quorate.node.health;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/**
 * How much is left of something that runs out or expires (monitor.md, What runs out). The log, the metrics and {@code
 * consensus.health} all present this record. The texts name no paths, tokens or people, as any client may read them.
 *
 * @param resource the label of its metrics; a node has one headroom for each
 * @param ratio the part that is left, from 0 to 1
 * @param text says what is left
 * @param remedy what to do once the level is not {@link Level#ENOUGH}
 */
public record Headroom(String resource, double ratio, Level level, String text, String remedy) {
    private static final double LOW_RATIO = 0.25;

    /** Writes are refused before the last byte is used, and a balance that refills is above 0 now and then. */
    private static final double EXHAUSTED_RATIO = 0.01;

    private static final Duration LONGEST_NOTICE = Duration.ofDays(14);

    /** Tools renew a certificate when a third of its lifetime is left, so a quarter means that they have failed. */
    private static final int NOTICE_DIVISOR = 4;

    /** How urgent it is. */
    public enum Level {
        ENOUGH(0),
        LOW(1),
        EXHAUSTED(2);

        private final int number;

        Level(int number) {
            this.number = number;
        }

        /** The value of the metric. */
        public int number() {
            return number;
        }
    }

    /** Limits the ratio to its range. */
    public Headroom {
        ratio = Math.max(0, Math.min(1, ratio));
    }

    /**
     * What is left under a limit. It is low below a quarter.
     *
     * @param what names the limit in a sentence
     * @param limit positive
     */
    public static Headroom of(String resource, String what, long left, long limit, String unit, String remedy) {
        return of(resource, what, left, limit, unit, remedy, LOW_RATIO);
    }

    static Headroom of(
            String resource, String what, long left, long limit, String unit, String remedy, double lowRatio) {
        double ratio = (double) left / limit;
        Level aboveExhausted = ratio < lowRatio ? Level.LOW : Level.ENOUGH;
        return new Headroom(
                resource,
                ratio,
                ratio < EXHAUSTED_RATIO ? Level.EXHAUSTED : aboveExhausted,
                String.format(Locale.ROOT, "%s has %,d of %,d %s left", what, Math.max(0, left), limit, unit),
                remedy);
    }

    /**
     * The space above the disk's reserve (storage.md, A nearly full disk). It is low once it is smaller than the
     * reserve.
     *
     * @param reached whether the node refuses transactions, which it does until clearly more than the reserve is free
     */
    public static Headroom ofDisk(long total, long free, long reserve, boolean reached) {
        Level aboveReserve = free < 2 * reserve ? Level.LOW : Level.ENOUGH;
        return new Headroom(
                "disk",
                (double) (free - reserve) / Math.max(1, total - reserve),
                reached ? Level.EXHAUSTED : aboveReserve,
                String.format(
                        Locale.ROOT,
                        "the disk has %,d MB free, and this node %s its reserve of %,d MB",
                        free / 1_000_000,
                        reached ? "refuses transactions to protect" : "will refuse transactions at",
                        reserve / 1_000_000),
                "enlarge the disk, or use --pruning");
    }

    /**
     * Whether it is time to announce the end of a period. The alert {@code CertificateExpiring} has the same two
     * numbers.
     */
    public static boolean endsSoon(Instant start, Instant end, Instant now) {
        Duration left = Duration.between(now, end);
        return left.compareTo(LONGEST_NOTICE) < 0
                && left.compareTo(Duration.between(start, end).dividedBy(NOTICE_DIVISOR)) < 0;
    }

    /** Whether the operator must be told. */
    public boolean isShort() {
        return level != Level.ENOUGH;
    }
}
