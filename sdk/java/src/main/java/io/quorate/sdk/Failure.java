package io.quorate.sdk;

import io.quorate.sdk.QuorateException.Reason;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What has gone wrong in one attempt of a call.
 *
 * @param mayPass whether it can end without a change of the call or of the client's settings
 */
record Failure(
        Reason reason,
        boolean mayPass,
        String message,
        List<URI> nodes,
        Optional<String> code,
        Optional<Duration> retryAfter) {
    /** A lasting failure at no node. */
    static Failure of(Reason reason, String message) {
        return new Failure(reason, false, message, List.of(), Optional.empty(), Optional.empty());
    }

    /** A refusal by a rule of the chain, which a node has proven. Only a full window opens by itself. */
    static Failure ofRule(String code, String message, URI node) {
        boolean mayPass = code.equals("WINDOW_FULL");
        return new Failure(
                mayPass ? Reason.UNAVAILABLE : Reason.REJECTED,
                mayPass,
                code + ": " + message,
                List.of(node),
                Optional.of(code),
                Optional.empty());
    }

    Failure saying(String other) {
        return new Failure(reason, mayPass, other, nodes, code, retryAfter);
    }

    Failure about(String subject) {
        return saying(subject + ": " + message);
    }

    Failure lasting() {
        return new Failure(reason, false, message, nodes, code, retryAfter);
    }
}
