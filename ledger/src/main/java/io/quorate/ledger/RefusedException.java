package io.quorate.ledger;

/**
 * An operation was refused, and with it its transaction: see {@link FailureReason#refusal}. Has no stack trace, because
 * any sender can cause it at will.
 */
final class RefusedException extends RuntimeException {
    private final transient Failure failure;

    RefusedException(Failure failure) {
        super(failure.reason().name(), null, false, false);
        this.failure = failure;
    }

    Failure failure() {
        return failure;
    }
}
