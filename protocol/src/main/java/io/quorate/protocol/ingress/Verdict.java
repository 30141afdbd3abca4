package io.quorate.protocol.ingress;

import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.PeerFault;
import java.util.function.Function;

/** The result of verifying a peer's message. A peer's error is a value, never an exception. */
public sealed interface Verdict<T> {
    /** The value is valid. */
    record Accepted<T>(Verified<T> verified) implements Verdict<T> {}

    /** The value is invalid, which is the sender's fault; {@code reason} is for the log. */
    record Invalid<T>(PeerFault peerFault, String reason) implements Verdict<T> {}

    /** The validator set of this epoch is not known, so the value cannot be verified now. This is nobody's fault. */
    record Undecided<T>(Epoch epoch) implements Verdict<T> {}

    /** If the value is valid, the next verdict decides; otherwise this one does. */
    default <R> Verdict<R> then(Function<Verified<T>, Verdict<R>> next) {
        if (this instanceof Accepted<T> accepted) {
            return next.apply(accepted.verified());
        }
        if (this instanceof Invalid<T> rejected) {
            return new Invalid<>(rejected.peerFault(), rejected.reason());
        }
        return new Undecided<>(((Undecided<T>) this).epoch());
    }

    /** If the value is valid, so is the mapped value. */
    default <R> Verdict<R> map(Function<Verified<T>, R> mapper) {
        return then(verified -> new Accepted<>(Verified.trusted(mapper.apply(verified))));
    }
}
