package io.quorate.node.log;

import io.quorate.network.p2p.FailedConnection;
import java.time.Duration;
import java.util.function.Consumer;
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
    private static final Duration REPEAT = Duration.ofMinutes(5);

    private final LogRateLimit reasons;
    private final LogRateLimit addresses;
    /** Separate, so that inbound failures cannot hide failures of this node's own dials. */
    private final LogRateLimit directions;
    /** Allows no line, and so only counts. */
    private final LogRateLimit suppressed;

    RefusalLog(LongSupplier nanoClock) {
        this.reasons = new LogRateLimit(1, REPEAT, nanoClock);
        this.addresses = new LogRateLimit(MAX_REASONS, REPEAT, nanoClock);
        this.directions = new LogRateLimit(MAX_PER_MINUTE, Duration.ofMinutes(1), nanoClock);
        this.suppressed = new LogRateLimit(0, Duration.ofMinutes(1), nanoClock);
    }

    /** Whether to log a failed connection as a warning. */
    synchronized boolean shouldWarn(FailedConnection failed) {
        if (failed.kind() == FailedConnection.Kind.CLOSED_EARLY) {
            return false;
        }
        String direction = failed.inbound() ? "from " : "to ";
        String address = direction + (failed.inbound() ? host(failed.address()) : failed.address());
        String reason = address + " " + kind(failed.reason());
        boolean repeated = reasons.isExhausted(reason);
        // Only a line that is logged counts for its address and its reason.
        if (!repeated && !addresses.isExhausted(address) && directions.tryLog(direction)) {
            return addresses.tryLog(address) && reasons.tryLog(reason);
        }
        // Do not count this node's own retries that fail for the same reason.
        if (failed.inbound() || !repeated) {
            suppressed.tryLog("connection");
        }
        return false;
    }

    /** Logs the number of failures that were not logged, once their minute is over. */
    void summarize(String advice, Consumer<String> log) {
        suppressed.reportSuppressed((what, count) -> log.accept(
                count + " more " + what + (count == 1 ? "" : "s") + " failed in the last minute; " + advice));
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
