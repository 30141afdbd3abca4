package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpHead;
import io.quorate.protocol.limits.ResourceScope;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The time for which a caller waits, which it states in the query of the URL (rpc.md, Timeouts). */
final class CallerTimeout {
    /** A transaction that the node signs expires after this time, so no answer is worth a longer wait. */
    private static final Duration MAX = Duration.ofMinutes(5);

    private static final Pattern PARAMETER = Pattern.compile("(?:^|&)timeoutMillis=([^&]*)");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    private CallerTimeout() {}

    /** The response to a request whose timeout is malformed. */
    static Optional<HttpAnswer> refuse(HttpHead head) {
        return text(head)
                .filter(NUMBER.asMatchPredicate().negate())
                .map(malformed -> HttpAnswer.text(
                        HttpResponseStatus.BAD_REQUEST,
                        "timeoutMillis in the URL must be a whole number, such as 60000"));
    }

    /** Zero if the caller states none, or is anonymous: anybody could otherwise hold the node's connections for that long. */
    static Duration of(HttpHead head, ResourceScope from) {
        return text(head)
                .filter(NUMBER.asMatchPredicate())
                .filter(stated -> from.isReserved())
                .map(millis -> Duration.ofMillis(Math.min(Long.parseLong(millis), MAX.toMillis())))
                .orElse(Duration.ZERO);
    }

    private static Optional<String> text(HttpHead head) {
        Matcher found = PARAMETER.matcher(head.query());
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }
}
