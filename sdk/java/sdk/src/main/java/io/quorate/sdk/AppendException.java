package io.quorate.sdk;

import io.quorate.api.text.Quoted;
import org.jspecify.annotations.Nullable;

/** An entry was not appended, or its outcome is unknown. Appending it again with its {@link #id} never makes a duplicate. */
public final class AppendException extends QuorateException {
    private final String id;
    private final boolean isCallersId;

    /** It has no stack trace, because one failure ends many appends, and none of them on the caller's thread. */
    AppendException(
            FailureFacts failure,
            boolean mayHaveTakenEffect,
            @Nullable Throwable cause,
            String log,
            String id,
            boolean isCallersId) {
        super(failure.about("entry " + Quoted.of(id) + " of " + log), mayHaveTakenEffect, cause, false);
        this.id = id;
        this.isCallersId = isCallersId;
    }

    /** The id that the caller gave the entry, or else the one that the client has chosen. */
    public String id() {
        return id;
    }

    /** An append with the caller's own id is safe to repeat, even if it may have taken effect. */
    @Override
    public boolean isRetryable() {
        return isCallersId ? failure().mayPass() : super.isRetryable();
    }
}
