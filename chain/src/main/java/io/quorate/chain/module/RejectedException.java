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

    /** The code, the variant and the details, which a block records. */
    public Failure failure() {
        return failure;
    }

    /** The reason's sentence for people, with the details filled in. */
    @Override
    public String getMessage() {
        return reason.message(failure);
    }
}
