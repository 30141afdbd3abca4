package io.quorate.apps.approvals.node.notify;

import io.netty.handler.codec.DateFormatter;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Why a receiver has not accepted a message (notifications.md, Delivery).
 *
 * @param reason reveals nothing of the URL
 * @param retryAfter for how long the receiver has asked to be left alone; zero if it has not
 */
record DeliveryFailure(Kind kind, String reason, Duration retryAfter) {
    /** A wrong clock or header must not silence a receiver until its messages have expired. */
    private static final long MAX_RETRY_AFTER_SECONDS = 3_600;

    enum Kind {
        /** No message would have been accepted. */
        UNAVAILABLE,
        /** Likewise, and the receiver needs its messages more slowly. */
        OVERLOADED,
        /** The cause may be this message alone. */
        REJECTED,
        /** The receiver wants no more messages. */
        GONE
    }

    static DeliveryFailure withoutAnswer(String reason) {
        return new DeliveryFailure(Kind.UNAVAILABLE, reason, Duration.ZERO);
    }

    /** @param through ends the reason */
    static DeliveryFailure ofStatus(int status, Optional<String> retryAfter, Instant now, String through) {
        Kind kind = switch (status) {
            case 410 -> Kind.GONE;
            case 429, 502, 504 -> Kind.OVERLOADED;
            case 408, 503 -> Kind.UNAVAILABLE;
            default -> Kind.REJECTED;
        };
        long seconds = retryAfter.map(value -> seconds(value.strip(), now)).orElse(0L);
        return new DeliveryFailure(
                kind,
                "it answered with HTTP status " + status + through,
                Duration.ofSeconds(Math.max(0, Math.min(MAX_RETRY_AFTER_SECONDS, seconds))));
    }

    /** RFC 9110, section 10.2.3: a number of seconds, or a date. Anything else is ignored. */
    private static long seconds(String retryAfter, Instant now) {
        if (retryAfter.matches("[0-9]+")) {
            return new BigInteger(retryAfter)
                    .min(BigInteger.valueOf(Long.MAX_VALUE))
                    .longValueExact();
        }
        return Optional.ofNullable(DateFormatter.parseHttpDate(retryAfter))
                .map(date -> date.toInstant().getEpochSecond() - now.getEpochSecond())
                .orElse(0L);
    }
}
