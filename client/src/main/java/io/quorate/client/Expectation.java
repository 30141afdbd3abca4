package io.quorate.client;

import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a caller wants to be approved. Take none of it from the receipt: a node can send a genuine receipt of something
 * else. Immutable.
 *
 * @param topic the decision's full topic
 * @param value the value that it must be decided for, usually {@link Request#APPROVE}
 * @param subjects the artifacts that the caller is about to use, with the digests that it computed itself. Each must be a
 *     subject of the request, and if the request has subjects, there must be at least one
 * @param now the caller's clock
 * @param maxAge how old the receipt's block may be, which bounds how long a withdrawal can stay hidden
 */
public record Expectation(
        String topic, String value, List<RequestSubject> subjects, Instant now, Optional<Duration> maxAge) {
    public Expectation {
        subjects = List.copyOf(subjects);
    }

    /** Expects the approval of these subjects, by a receipt of any age. */
    public static Expectation approval(String topic, List<RequestSubject> subjects, Instant now) {
        return new Expectation(topic, Request.APPROVE, subjects, now, Optional.empty());
    }

    /** The same, by a receipt whose block is at most this old. */
    public Expectation within(Duration age) {
        return new Expectation(topic, value, subjects, now, Optional.of(age));
    }
}
