package io.quorate.api.module.runtime;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stands in for the methods that turn any object into text. It knows only the values whose text is the same on every node. Stateless. */
public final class ObjectTexts {
    private static final int VALUE = 200;

    /** Whether a class of a module has a {@code toString}. */
    private static final ClassValue<Boolean> HAS_OWN_TEXT = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return type.getMethod("toString").getDeclaringClass().getClassLoader() instanceof Loader;
            } catch (NoSuchMethodException e) {
                throw new LinkageError("every class has toString", e);
            }
        }
    };

    /** Marks the class loaders of modules. */
    public interface Loader {}

    private ObjectTexts() {}

    public static String toString(Object value) {
        return valueOf(Objects.requireNonNull(value));
    }

    public static String valueOf(@Nullable Object value) {
        if (value instanceof String text) {
            return text;
        }
        Meter meter = Meter.current();
        int before = meter.enter(2);
        String text = convert(meter, value);
        meter.leave(before);
        meter.charge(VALUE + Sizes.memory(meter, text));
        return text;
    }

    public static @Nullable String valueOr(@Nullable Object value, @Nullable String otherwise) {
        return value == null ? otherwise : valueOf(value);
    }

    public static StringBuilder append(StringBuilder builder, @Nullable Object value) {
        String text = valueOf(value);
        Meter.current().charge(text.length(), Meter.BYTE);
        return builder.append(text);
    }

    public static String join(CharSequence delimiter, CharSequence[] elements) {
        return join(delimiter, Arrays.asList(elements));
    }

    public static String join(CharSequence delimiter, Iterable<?> elements) {
        StringBuilder text = new StringBuilder();
        for (Iterator<?> each = elements.iterator(); each.hasNext(); ) {
            Meter.current().charge(Sizes.ELEMENT);
            append(text, each.next());
            append(text, each.hasNext() ? delimiter : "");
        }
        return text.toString();
    }

    public static String ofArray(Object @Nullable [] array) {
        return valueOf(array == null ? null : Arrays.asList(array));
    }

    /** Is the {@code toString} of a module's records. */
    public static String ofRecord(Record record) {
        List<Field> fields = RecordValues.fields(record);
        List<?> values = RecordValues.components(record);
        StringBuilder text = new StringBuilder(record.getClass().getSimpleName()).append('[');
        for (int at = 0; at < fields.size(); at++) {
            append(
                    text.append(at == 0 ? "" : ", ")
                            .append(fields.get(at).getName())
                            .append('='),
                    values.get(at));
        }
        return text.append(']').toString();
    }

    private static String convert(Meter meter, @Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Integer _, Long _, Short _, Byte _, Character _, Boolean _, StringBuilder _, Enum<?> _ ->
                String.valueOf(value.toString());
            case TemporalAccessor _, TemporalAmount _ -> value.toString();
            case BigInteger _, BigDecimal _ -> {
                Charge.CALCULATES.before(meter, new Object[] {value, value});
                yield value.toString();
            }
            case Collection<?> elements -> "[" + join(", ", elements) + "]";
            case Map<?, ?> map -> "{" + join(", ", map.entrySet()) + "}";
            case Map.Entry<?, ?> entry -> valueOf(entry.getKey()) + "=" + valueOf(entry.getValue());
            case Optional<?> optional ->
                optional.isPresent() ? "Optional[" + valueOf(optional.get()) + "]" : "Optional.empty";
            // A switch over records asks for this, to wrap the exception of an accessor.
            case Throwable _ -> "an exception";
            default -> {
                if (!HAS_OWN_TEXT.get(value.getClass())) {
                    throw new BrokenRuleError(
                            "the text of a " + value.getClass().getTypeName()
                                    + " depends on the machine or on a version: join the fields that you need");
                }
                yield String.valueOf(value.toString());
            }
        };
    }
}
