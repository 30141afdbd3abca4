package io.quorate.sdk;

import java.util.List;
import java.util.Optional;

/** Makes the client's exceptions, whose constructors are not public. */
public final class Failures {
    private Failures() {}

    public static QuorateException of(QuorateException.Reason reason, String code) {
        return new QuorateException(
                new FailureFacts(reason, false, "failed", List.of(), Optional.ofNullable(code), Optional.empty()),
                false,
                null);
    }
}
