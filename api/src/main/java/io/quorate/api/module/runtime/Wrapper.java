package io.quorate.api.module.runtime;

import com.google.protobuf.MessageOrBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.BaseStream;
import org.jspecify.annotations.Nullable;

/**
 * A meter's note of a stream, view, function or builder that wraps others.
 *
 * @param nesting the length of the longest chain of wrappers that ends with it
 * @param isRange whether it shows a range of a sorted collection
 * @param base the list that it shows reversed or in part
 */
record Wrapper(int nesting, boolean isRange, @Nullable List<?> base) {
    /** Of functions, comparators and collectors. Their frames are not counted, and each level of a recursion may pass through them. */
    private static final int MAX_FUNCTIONS = 20;

    /** Notes the result of a call, unless that is one of its operands. */
    @SuppressWarnings("ReferenceEquality") // equals would compare whole collections
    static void note(Meter meter, @Nullable Object result, @Nullable Object[] operands, boolean range) {
        int nesting = 1;
        boolean isRange = range;
        List<?> base = result instanceof List && operands[0] instanceof List<?> list ? baseOf(meter, list) : null;
        boolean isNew = result != base;
        for (Object operand : operands) {
            isNew &= operand != result;
            if (meter.noteOf(operand) instanceof Wrapper inner) {
                nesting = Math.max(nesting, inner.nesting + 1);
                isRange |= inner.isRange;
            }
        }
        requireShallow(result, nesting);
        if (result != null) {
            // Whether the JDK returns an operand again is not specified, so that costs the same.
            meter.note(isNew ? result : meter, new Wrapper(nesting, isRange, base));
        }
    }

    private static void requireShallow(@Nullable Object result, int nesting) {
        boolean isFunction = !(result instanceof BaseStream
                || result instanceof Collection
                || result instanceof Map
                || result instanceof MessageOrBuilder);
        int limit = isFunction ? MAX_FUNCTIONS : Meter.MAX_NESTING;
        if (nesting > limit) {
            throw new BrokenRuleError("more than " + limit
                    + (isFunction ? " functions, comparators or collectors" : " streams, views or builders")
                    + " wrap each other: use a loop");
        }
    }

    private static List<?> baseOf(Meter meter, List<?> list) {
        return meter.noteOf(list) instanceof Wrapper wrapper && wrapper.base != null ? wrapper.base : list;
    }

    /** The length of the list that a view shows; 0 for anything else. */
    static int lengthOfBase(Meter meter, @Nullable Object view) {
        return meter.noteOf(view) instanceof Wrapper wrapper && wrapper.base != null ? wrapper.base.size() : 0;
    }

    static boolean isRange(Meter meter, @Nullable Object collection) {
        return meter.noteOf(collection) instanceof Wrapper wrapper && wrapper.isRange;
    }
}
