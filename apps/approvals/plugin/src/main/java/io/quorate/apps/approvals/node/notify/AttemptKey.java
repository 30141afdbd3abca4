package io.quorate.apps.approvals.node.notify;

import io.quorate.apps.approvals.client.AttemptSummary;
import java.util.Comparator;

/** Identifies an attempt of a request or amendment. */
public record AttemptKey(String policy, boolean amendment, String name, int number) implements Comparable<AttemptKey> {
    private static final Comparator<AttemptKey> ORDER = Comparator.comparing(AttemptKey::policy)
            .thenComparing(AttemptKey::amendment)
            .thenComparing(AttemptKey::name)
            .thenComparingInt(AttemptKey::number);

    public static AttemptKey of(AttemptSummary attempt) {
        return new AttemptKey(attempt.policy(), attempt.amendment(), attempt.name(), attempt.attempt());
    }

    String kind() {
        return amendment ? "amendment" : "request";
    }

    String text() {
        return policy + "/" + kind() + "/" + name + "/" + number;
    }

    @Override
    public int compareTo(AttemptKey other) {
        return ORDER.compare(this, other);
    }
}
