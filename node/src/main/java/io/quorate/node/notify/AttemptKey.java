package io.quorate.node.notify;

import io.quorate.api.approvals.AttemptSummary;

/** Identifies an attempt of a request or amendment. */
public record AttemptKey(String policy, boolean amendment, String name, int number) {
    public static AttemptKey of(AttemptSummary attempt) {
        return new AttemptKey(attempt.policy(), attempt.amendment(), attempt.name(), attempt.attempt());
    }

    String kind() {
        return amendment ? "amendment" : "request";
    }

    String text() {
        return policy + "/" + kind() + "/" + name + "/" + number;
    }
}
