package io.quorate.protocol.types;

import java.time.Duration;
import java.util.Optional;

/**
 * The result of a check that has failed: of a transaction, a query, evidence, a block, or a vote before it is signed. A
 * check returns {@code Optional<Rejection>}, which is empty if the check has passed. Programs decide by the code. The
 * message is only for people, and its wording may change.
 *
 * @param code the name of a {@link Code}, or the code of a module's failure. It is text because modules declare their
 *     own
 * @param message what is wrong, and if possible what to do about it
 * @param retryAfter the time after which the cause ends by itself, if that is known
 */
public record Rejection(String code, String message, Optional<Duration> retryAfter) {
    /** A code of Quorate itself. Each kind of check lists its codes in an enum that implements this interface. */
    public interface Code {
        /** The code as programs see it. */
        String name();
    }

    /** Creates a rejection with a code of Quorate itself. */
    public Rejection(Code code, String message) {
        this(code.name(), message);
    }

    /** Creates a rejection with the code of a module's failure. */
    public Rejection(String code, String message) {
        this(code, message, Optional.empty());
    }

    /** Returns the result of a failed check. */
    public static Optional<Rejection> because(Code code, String message) {
        return Optional.of(new Rejection(code, message));
    }

    /** Returns whether this rejection has the given code. */
    public boolean is(Code expected) {
        return code.equals(expected.name());
    }
}
