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
record FailureFacts(
        Reason reason,
        boolean mayPass,
        String message,
        List<URI> nodes,
        Optional<String> code,
        Optional<Duration> retryAfter) {
    /** A lasting failure at no node. */
    static FailureFacts of(Reason reason, String message) {
        return new FailureFacts(reason, false, message, List.of(), Optional.empty(), Optional.empty());
    }

    /** A failure at no node, which may pass. */
    static FailureFacts passing(Reason reason, String message) {
        return new FailureFacts(reason, true, message, List.of(), Optional.empty(), Optional.empty());
    }

    /** A refusal by a rule of the chain, which a node has proven. Only a full window opens by itself. */
    static FailureFacts ofRule(String code, String message, URI node) {
        boolean mayPass = code.equals("WINDOW_FULL");
        return new FailureFacts(
                mayPass ? Reason.UNAVAILABLE : Reason.REJECTED,
                mayPass,
                code + ": " + message,
                List.of(node),
                Optional.of(code),
                Optional.empty());
    }

    FailureFacts saying(String other) {
        return new FailureFacts(reason, mayPass, other, nodes, code, retryAfter);
    }

    FailureFacts about(String subject) {
        return saying(subject + ": " + message);
    }

    FailureFacts lasting() {
        return new FailureFacts(reason, false, message, nodes, code, retryAfter);
    }
}
