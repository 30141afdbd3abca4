package io.quorate.api.module.rules;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.MessageLiteOrBuilder;
import io.quorate.chain.module.ChainModule;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.MathContext;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAmount;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that nothing which outlasts a call can change: the static fields of a jar, the fields of its modules, and all that these refer to.
 * Each node would otherwise have its own values, because it also runs queries, and blocks that never become final.
 */
public final class Constants {
    private static final List<Class<?>> IMMUTABLE = List.of(
            String.class,
            Number.class,
            Boolean.class,
            Character.class,
            Enum.class,
            Class.class,
            MessageLite.class,
            ByteString.class,
            TemporalAdjuster.class,
            TemporalAmount.class,
            MathContext.class,
            Pattern.class,
            Charset.class,
            ByteOrder.class,
            HexFormat.class,
            Base64.Encoder.class,
            Base64.Decoder.class,
            OptionalInt.class,
            OptionalLong.class,
            Comparator.class,
            Collector.class);

    private static final Pattern UNMODIFIABLE = Pattern.compile(
            "java\\.util\\.(ImmutableCollections\\$.*|KeyValueHolder|Collections\\$(Unmodifiable|Empty|Singleton|Copies).*)");

    private record Held(Field root, Object value) {}

    private final ClassLoader loader;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Held> pending = new ArrayDeque<>();
    private final List<Refusal> refusals = new ArrayList<>();

    private Constants(ClassLoader loader) {
        this.loader = loader;
    }

    /**
     * Checks initialized classes and their modules.
     *
     * @throws RefusedJarException with a line for each field whose value can change
     */
    public static void check(ClassLoader loader, List<Class<?>> classes, List<ChainModule<?, ?, ?, ?>> modules) {
        Constants constants = new Constants(loader);
        for (Class<?> type : classes) {
            for (Field field : type.getDeclaredFields()) {
                // The compiler's own arrays are never changed.
                if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
                    constants.add(field, read(field, null));
                }
            }
        }
        modules.forEach(module -> constants.fields(Optional.empty(), module));
        while (!constants.pending.isEmpty()) {
            constants.visit(constants.pending.remove());
        }
        if (!constants.refusals.isEmpty()) {
            throw new RefusedJarException(constants.refusals.stream()
                    .sorted(Comparator.comparing(Refusal::toString))
                    .toList());
        }
    }

    private void add(Field root, @Nullable Object value) {
        if (value != null && seen.add(value)) {
            pending.add(new Held(root, value));
        }
    }

    private void visit(Held held) {
        Object value = held.value();
        Class<?> type = value.getClass();
        if (value instanceof Throwable) {
            refuse(held.root(), "holds an exception", "make it where it is thrown");
        } else if (type.isArray()) {
            if (Array.getLength(value) > 0) {
                refuse(held.root(), "holds an array", "use List.of, a String or a ByteString");
            }
        } else if (value instanceof Optional<?>
                || UNMODIFIABLE.matcher(type.getName()).matches()) {
            contents(value).forEach(part -> add(held.root(), part));
        } else if (loader.equals(type.getClassLoader()) && !(value instanceof MessageLiteOrBuilder)) {
            fields(Optional.of(held.root()), value);
        } else if (!isImmutable(value)) {
            refuse(
                    held.root(),
                    "holds a " + type.getName(),
                    "keep data in a table, and use List.of, Set.of or Map.of for constants");
        }
    }

    /** A hidden class is that of one of the JDK's lambdas. */
    private static boolean isImmutable(Object value) {
        Class<?> type = value.getClass();
        return IMMUTABLE.stream().anyMatch(each -> each.isInstance(value))
                || type.isHidden()
                || (SharedClasses.SHARED.contains(type.getName()) && !(value instanceof MessageLite.Builder));
    }

    private static Collection<?> contents(Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.stream().toList();
            case Collection<?> elements -> elements;
            case Map<?, ?> map ->
                Stream.concat(map.keySet().stream(), map.values().stream()).toList();
            case Map.Entry<?, ?> entry -> Arrays.asList(entry.getKey(), entry.getValue());
            default -> List.of();
        };
    }

    private void fields(Optional<Field> root, Object owner) {
        for (Class<?> type = owner.getClass(); loader.equals(type.getClassLoader()); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                if (Modifier.isFinal(field.getModifiers())) {
                    add(root.orElse(field), read(field, owner));
                } else {
                    refuse(field, "is not final", "keep data in a table, or in a local variable");
                }
            }
        }
    }

    private static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field + " was made accessible", e);
        }
    }

    private void refuse(Field field, String subject, String advice) {
        Refusal refusal = new Refusal(
                "the field " + field.getDeclaringClass().getName() + "." + field.getName(),
                subject,
                "what outlasts a call must not change: " + advice,
                false);
        if (!refusals.contains(refusal)) {
            refusals.add(refusal);
        }
    }
}
