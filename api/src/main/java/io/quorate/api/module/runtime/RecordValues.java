package io.quorate.api.module.runtime;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.module.Encoding;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and hashes records. The hash code of a module's record decides how often a hash table calls its {@code compareTo}, which is
 * metered. So it must not include the identity hash of an enum or a message, as the JDK's does. Stateless.
 */
public final class RecordValues {
    /** Unlike the JDK's 31, this leaves a caller no simple way to choose many keys with one hash code. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                try {
                    fields.add(type.getDeclaredField(component.getName()));
                } catch (NoSuchFieldException e) {
                    throw new LinkageError(type.getName() + " is no proper record", e);
                }
            }
            fields.removeIf(field -> !field.trySetAccessible());
            return fields;
        }
    };

    private RecordValues() {}

    /** Is the {@code hashCode} of a module's records. Only hash tables call it, and the operation on the table has paid for it. */
    public static int hashCode(Record record) {
        return Long.hashCode(hash(record));
    }

    /** The values of the components. It reads the fields, because an accessor may be the module's own code. */
    static List<@Nullable Object> components(Record record) {
        List<@Nullable Object> values = new ArrayList<>();
        for (Field field : FIELDS.get(record.getClass())) {
            try {
                values.add(field.get(record));
            } catch (IllegalAccessException e) {
                throw new LinkageError(field + " was made accessible", e);
            }
        }
        return values;
    }

    static List<Field> fields(Record record) {
        return FIELDS.get(record.getClass());
    }

    private static long hash(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case String text -> {
                long hash = 1;
                for (int at = 0; at < text.length(); at++) {
                    hash = mix(hash, text.charAt(at));
                }
                yield hash;
            }
            case Long number -> number;
            case Enum<?> constant -> hash(constant.name());
            case Message message -> hash(Encoding.embed(message));
            case ByteString bytes -> hash(bytes.toString(StandardCharsets.ISO_8859_1));
            case Set<?> _, Map<?, ?> _ ->
                Sizes.parts(value).stream().mapToLong(RecordValues::hash).sum();
            case Record _, List<?> _, Map.Entry<?, ?> _, Optional<?> _ -> {
                long hash = 1;
                for (Object part : Sizes.parts(value)) {
                    hash = mix(hash, hash(part));
                }
                yield hash;
            }
            default -> value.hashCode();
        };
    }

    private static long mix(long hash, long next) {
        long product = (hash ^ next) * MULTIPLIER;
        return product ^ (product >>> 29);
    }
}
