package io.quorate.sdk;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call has failed, and the client has given up repeating it. The message says what to do, and holds no secret. */
public sealed class QuorateException extends RuntimeException permits AppendException, GapException, WakeupException {
    /** Why a call has failed. */
    public enum Reason {
        /** No node has ever answered this client. A URL or a setting of TLS is wrong, or no node is running. */
        UNREACHABLE,
        /** Until the timeout, the nodes were down, stale or overloaded, or the chain finalized nothing. */
        UNAVAILABLE,
        /** The token is missing or invalid, or does not allow the call. */
        DENIED,
        /** The nodes are on another chain than that of the genesis. */
        WRONG_CHAIN,
        /** The node or the chain has refused the call. {@link QuorateException#code} names the rule. */
        REJECTED,
        /** The member has already used the entry's id for other data. */
        ID_CONFLICT,
        /** Entries were deleted before they were read. The exception is a {@link GapException}. */
        GAP,
        /** The log is not the one from which the position was taken. */
        HISTORY_CHANGED,
        /** No node has proven its answer. */
        UNPROVEN,
        /** The client was closed. */
        CLOSED,
        /** The thread was interrupted. Its interrupt flag is set. */
        INTERRUPTED,
        /** The limit of {@link Quorate#flush(Duration)} or {@link QuorateBuilder#maxBlock} has passed. Pending appends go on. */
        TIMED_OUT,
        /** Another thread has woken the consumer. The exception is a {@link WakeupException}. */
        WOKEN_UP
    }

    private final transient FailureFacts failure;
    private final boolean mayHaveTakenEffect;

    QuorateException(FailureFacts failure, boolean mayHaveTakenEffect, @Nullable Throwable cause) {
        this(failure, mayHaveTakenEffect, cause, true);
    }

    QuorateException(
            FailureFacts failure, boolean mayHaveTakenEffect, @Nullable Throwable cause, boolean hasStackTrace) {
        super(
                failure.message() + (mayHaveTakenEffect ? "; the write may have taken effect, or still may" : ""),
                cause,
                true,
                hasStackTrace);
        this.failure = failure;
        this.mayHaveTakenEffect = mayHaveTakenEffect;
    }

    /** Why the call has failed. */
    public Reason reason() {
        return failure.reason();
    }

    /** Whether the call was a write that may have happened, or still may. If this is false, it has not and never will. */
    public boolean mayHaveTakenEffect() {
        return mayHaveTakenEffect;
    }

    /** Whether the same call may succeed later, and repeating it cannot apply a write twice. */
    public boolean isRetryable() {
        // A flush that has run out of time sends nothing when it is repeated.
        return failure.mayPass() && (!mayHaveTakenEffect || reason() == Reason.TIMED_OUT);
    }

    /** How long to wait before a retry, if a node has said so. */
    public Optional<Duration> retryAfter() {
        return failure.retryAfter();
    }

    /** The nodes that the last attempt has tried. There is none if the client has sent nothing. */
    public List<URI> nodes() {
        return failure.nodes();
    }

    /** The stable name of the rule that has refused the call, such as {@code STATE_QUOTA_EXCEEDED}. The manual's errors.md lists them. */
    public Optional<String> code() {
        return failure.code();
    }

    FailureFacts failure() {
        return failure;
    }
}
