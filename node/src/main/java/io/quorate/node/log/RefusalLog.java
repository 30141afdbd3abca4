package io.quorate.node.log;

import io.quorate.network.p2p.FailedConnection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Decides which failed connections are logged as warnings. Anybody can open connections as fast as the machine accepts
 * them, so untrusted peers must neither fill the disk nor hide what an operator needs to see (monitor.md, Logs).
 *
 * <p>A peer that closes the connection before it identifies itself is never logged. Other failures are logged at most
 * once in five minutes for the same reason and address, for at most three reasons per address, and at most ten times a
 * minute in each direction. The others are counted, and the count is logged once a minute. Thread-safe.
 */
final class RefusalLog {
    static final int MAX_PER_MINUTE = 10;
    private static final int MAX_REASONS = 3;
    private static final int MAX_ADDRESSES = 1_024;
    private static final long MINUTE_NANOS = 60_000_000_000L;
    private static final long REPEAT_NANOS = 5 * MINUTE_NANOS;

    private final LongSupplier nanoClock;
    private final Direction inbound = new Direction();
    private final Direction outbound = new Direction();
    private long suppressed;
    private long suppressedSince;

    /** The reasons logged for one address since a time. */
    private record Reasons(long since, Set<String> kinds) {}

    /** The log's state for one direction, so that inbound failures cannot hide failures of this node's own dials. */
    private static final class Direction {
        private final Map<String, Reasons> byAddress = new LinkedHashMap<>();
        private long minute;
        private int lines;

        private Reasons reasons(String address, long now) {
            Reasons known = byAddress.get(address);
            return known != null && now - known.since() < REPEAT_NANOS ? known : new Reasons(now, new TreeSet<>());
        }

        boolean isRepeated(String address, String kind, long now) {
            return reasons(address, now).kinds().contains(kind);
        }

        boolean tryLog(String address, String kind, long now) {
            Reasons reasons = reasons(address, now);
            if (lines == 0 || now - minute >= MINUTE_NANOS) {
                minute = now;
                lines = 0;
            }
            if (lines == MAX_PER_MINUTE || reasons.kinds().size() == MAX_REASONS) {
                return false;
            }
            lines++;
            reasons.kinds().add(kind);
            byAddress.remove(address);
            byAddress.put(address, reasons); // moves the address to the end
            if (byAddress.size() > MAX_ADDRESSES) {
                Iterator<String> oldest = byAddress.keySet().iterator();
                oldest.next();
                oldest.remove();
            }
            return true;
        }
    }

    RefusalLog(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Whether to log a failed connection as a warning. */
    synchronized boolean shouldWarn(FailedConnection failed) {
        if (failed.kind() == FailedConnection.Kind.CLOSED_EARLY) {
            return false;
        }
        long now = nanoClock.getAsLong();
        Direction direction = failed.inbound() ? inbound : outbound;
        String address = failed.inbound() ? host(failed.address()) : failed.address();
        String kind = kind(failed.reason());
        boolean repeated = direction.isRepeated(address, kind, now);
        if (!repeated && direction.tryLog(address, kind, now)) {
            return true;
        }
        // Do not count this node's own retries that fail for the same reason.
        if (failed.inbound() || !repeated) {
            suppressedSince = suppressed == 0 ? now : suppressedSince;
            suppressed++;
        }
        return false;
    }

    /**
     * A line with the number of failures that were not logged in the last minute; empty if there were none or the
     * minute is not over.
     */
    synchronized Optional<String> suppressed() {
        if (suppressed == 0 || nanoClock.getAsLong() - suppressedSince < MINUTE_NANOS) {
            return Optional.empty();
        }
        long count = suppressed;
        suppressed = 0;
        return Optional.of(count + (count == 1 ? " more connection" : " more connections")
                + " failed in the last minute; --log peers=debug logs each");
    }

    /** The address without its port, which changes with each connection. */
    private static String host(String address) {
        int end = address.indexOf("/tcp/");
        return end < 0 ? address : address.substring(0, end);
    }

    /** The reason without its numbers, such as the remaining time of a ban. */
    private static String kind(String reason) {
        return reason.replaceAll("[0-9]+", "#");
    }
}
