package io.quorate.chain.module;

/**
 * Rejects a call, and with it its transaction. Made by {@link FailureReason#reject}. It has no stack trace, because any
 * sender can cause it at will.
 */
public final class RejectedException extends RuntimeException {
    private final transient FailureReason reason;
    private final transient Failure failure;

    RejectedException(FailureReason reason, Failure failure) {
        super(null, null, false, false);
        this.reason = reason;
        this.failure = failure;
    }

    public Failure failure() {
        return failure;
    }

    @Override
    public String getMessage() {
        return reason.message(failure);
    }
}
