package io.quorate.api.module.runtime;

import org.jspecify.annotations.Nullable;

/**
 * A meter's note of a stream, view, function or builder that wraps others.
 *
 * @param nesting the length of the longest chain of wrappers that ends with it
 * @param isRange whether it shows a range of a sorted collection
 */
record Wrapper(int nesting, boolean isRange) {
    /** Notes the result of a call, unless that is one of its operands. */
    @SuppressWarnings("ReferenceEquality") // equals would compare whole collections
    static void note(Meter meter, @Nullable Object result, @Nullable Object[] operands, boolean range) {
        int nesting = 1;
        boolean isRange = range;
        boolean isNew = true;
        for (Object operand : operands) {
            isNew &= operand != result;
            if (meter.noteOf(operand) instanceof Wrapper inner) {
                nesting = Math.max(nesting, inner.nesting + 1);
                isRange |= inner.isRange;
            }
        }
        if (nesting > Meter.MAX_NESTING) {
            throw new BrokenRuleError(
                    "more than " + Meter.MAX_NESTING + " streams, views, functions or builders wrap each other");
        }
        if (result != null) {
            // Whether the JDK returns an operand again is not specified, so that costs the same.
            meter.note(isNew ? result : meter, new Wrapper(nesting, isRange));
        }
    }

    static boolean isRange(Meter meter, @Nullable Object collection) {
        return meter.noteOf(collection) instanceof Wrapper wrapper && wrapper.isRange;
    }
}
