package io.quorate.protocol.ingress;

import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.PeerFault;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** The result of verifying a peer's message. Invalid input is expected, so it is a value and never an exception. */
public sealed interface VerificationResult<T> {
    /** The value is valid. */
    record Accepted<T>(Verified<T> verified) implements VerificationResult<T> {}

    /** The value is invalid, which is the sender's fault. The reason is only for the log. */
    record Invalid<T>(PeerFault peerFault, String reason) implements VerificationResult<T> {}

    /** The validator set of this epoch is not known, so the value cannot be verified now. This is nobody's fault. */
    record Undecided<T>(Epoch epoch) implements VerificationResult<T> {}

    /**
     * The verification has stopped between two signatures, so that its caller may do other work first. Only {@link
     * Ingress#verify} returns this. Call {@code rest} once to continue, on any thread.
     */
    record Paused<T>(Supplier<VerificationResult<T>> rest) implements VerificationResult<T> {}

    /** Continues a paused verification until it has a result, or {@code stop} says that it should pause again. */
    default VerificationResult<T> resumeUntil(BooleanSupplier stop) {
        VerificationResult<T> verdict = this;
        while (verdict instanceof Paused<T> paused) {
            verdict = paused.rest().get();
            if (stop.getAsBoolean()) {
                break;
            }
        }
        return verdict;
    }

    /** Returns the verdict of the next check if the value is valid, and this verdict otherwise. */
    default <R> VerificationResult<R> then(Function<Verified<T>, VerificationResult<R>> next) {
        if (this instanceof Accepted<T> accepted) {
            return next.apply(accepted.verified());
        }
        if (this instanceof Invalid<T> rejected) {
            return new Invalid<>(rejected.peerFault(), rejected.reason());
        }
        if (this instanceof Paused<T> paused) {
            return new Paused<>(() -> paused.rest().get().then(next));
        }
        return new Undecided<>(((Undecided<T>) this).epoch());
    }

    /** Returns a verdict on a value that is derived from this one, and is valid if this one is. */
    default <R> VerificationResult<R> map(Function<Verified<T>, R> mapper) {
        return then(verified -> new Accepted<>(Verified.trusted(mapper.apply(verified))));
    }
}
