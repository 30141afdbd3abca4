package io.quorate.api.module.runtime;

import com.google.protobuf.ByteString;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the operator == on objects. Whether two equal strings or boxed numbers are one object depends on caches and on the options
 * of the JVM, so such values are the same if they are equal. Stateless.
 */
public final class Sameness {
    private Sameness() {}

    @SuppressWarnings("ReferenceEquality") // that is the operator
    public static boolean isSame(@Nullable Object first, @Nullable Object second, Meter meter) {
        if (first == null || first instanceof Enum || !isValue(first)) {
            return first == second;
        }
        Sizes.weigh(meter, first);
        return first.equals(second);
    }

    private static boolean isValue(Object object) {
        return object instanceof String
                || object instanceof Number
                || object instanceof Character
                || object instanceof Boolean
                || object instanceof ByteString
                || object instanceof TemporalAccessor
                || object instanceof TemporalAmount;
    }
}
