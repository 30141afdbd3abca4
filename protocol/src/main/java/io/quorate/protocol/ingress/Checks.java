package io.quorate.protocol.ingress;

import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Runs a series of checks with a pause after each, so that a long message can be verified in slices. */
final class Checks {
    private Checks() {}

    /**
     * Runs the checks numbered from 0 to {@code count - 1}. The first that gives a verdict ends the series; otherwise
     * {@code end} does.
     */
    static <T> VerificationResult<T> each(
            int count, IntFunction<Optional<VerificationResult<T>>> check, Supplier<VerificationResult<T>> end) {
        return count == 0 ? end.get() : from(0, count, check, end);
    }

    private static <T> VerificationResult<T> from(
            int index,
            int count,
            IntFunction<Optional<VerificationResult<T>>> check,
            Supplier<VerificationResult<T>> end) {
        Optional<VerificationResult<T>> verdict = check.apply(index);
        if (verdict.isPresent()) {
            return verdict.get();
        }
        return index + 1 == count
                ? end.get()
                : new VerificationResult.Paused<>(() -> from(index + 1, count, check, end));
    }
}
