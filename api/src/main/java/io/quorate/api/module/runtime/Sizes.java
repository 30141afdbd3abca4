package io.quorate.api.module.runtime;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Internal;
import com.google.protobuf.Message;
import io.quorate.protocol.types.Bytes;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Measures the values that a module passes to a library. Measuring that takes time is charged too. Stateless. */
final class Sizes {
    /** The units for the memory of an entry of a set or map. */
    static final int ENTRY = 50 * Meter.BYTE;

    /** The units for the memory of an element of a list. */
    static final int ELEMENT = 4 * Meter.BYTE;

    /** The comparisons that a search in a sorted collection counts for, whatever its size. */
    static final int TREE_HEIGHT = 16;

    private static final int VALUE = 8;
    private static final int NESTED_MESSAGE = 400;

    /** Whether the messages of a type can be nested without end. */
    private static final ClassValue<Boolean> RECURSIVE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            Message empty = Internal.getDefaultInstance(type.asSubclass(Message.class));
            return hasCycle(empty.getDescriptorForType(), new TreeSet<>(), new TreeSet<>());
        }
    };

    private Sizes() {}

    /** The number of characters, bytes or elements; 0 for any other value. */
    static long length(Meter meter, @Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case String text -> text.length();
            case Message message -> encodedLength(meter, message);
            case ByteString bytes -> bytes.size();
            case Collection<?> elements -> counted(meter, value, elements.size());
            case Map<?, ?> map -> counted(meter, value, map.size());
            case CharSequence text -> text.length();
            // A method that takes a builder builds it.
            case Message.Builder builder -> encodedLength(meter, builder.buildPartial());
            case Bytes bytes -> bytes.length();
            case ByteBuffer buffer -> buffer.remaining();
            default -> value.getClass().isArray() ? Array.getLength(value) : 0;
        };
    }

    /** A range of a sorted collection knows its size only by counting. */
    private static int counted(Meter meter, Object collection, int size) {
        if (Wrapper.isRange(meter, collection)) {
            meter.charge(size, VALUE);
        }
        return size;
    }

    /** The units for the memory of a copy that shares the elements. */
    static long memory(Meter meter, @Nullable Object value) {
        return length(meter, value)
                * switch (value) {
                    case long[] _, double[] _ -> Long.BYTES * Meter.BYTE;
                    case char[] _, short[] _ -> Character.BYTES * Meter.BYTE;
                    case Object[] _, int[] _, float[] _, Collection<?> _ -> ELEMENT;
                    case Map<?, ?> _ -> ENTRY;
                    case null, default -> Meter.BYTE;
                };
    }

    /** Charges for comparing or hashing a value with all that it contains, and returns these units. */
    static long weigh(Meter meter, @Nullable Object value) {
        return weigh(meter, value, 0);
    }

    private static long weigh(Meter meter, @Nullable Object value, int nesting) {
        if (nesting > Meter.MAX_NESTING) {
            throw new BrokenRuleError("a value is nested more than " + Meter.MAX_NESTING + " deep, or contains itself");
        }
        Collection<?> parts = parts(value);
        long units = VALUE + (parts.isEmpty() ? ownWeight(meter, value) : 0);
        meter.charge(units);
        for (Object part : parts) {
            units += weigh(meter, part, nesting + 1);
        }
        return units;
    }

    private static long ownWeight(Meter meter, @Nullable Object value) {
        return switch (value) {
            case String text -> text.length() / 4;
            case Message message -> 100 + 8 * encodedLength(meter, message);
            case BigInteger _, BigDecimal _ -> Meter.times(words(value), words(value));
            case null, default -> length(meter, value);
        };
    }

    /** What a collection, an array of objects, an optional or a record contains. */
    static Collection<?> parts(@Nullable Object value) {
        return switch (value) {
            case null -> List.of();
            case String _ -> List.of();
            case Collection<?> elements -> elements;
            case Map<?, ?> map -> map.entrySet();
            case Map.Entry<?, ?> entry -> Arrays.asList(entry.getKey(), entry.getValue());
            case Optional<?> optional -> optional.isPresent() ? List.of(optional.get()) : List.of();
            case Object[] array -> Arrays.asList(array);
            case Record record -> RecordValues.components(record);
            default -> List.of();
        };
    }

    /** How many comparisons it takes to find an element in a collection or a key in a map. */
    static long comparisons(Meter meter, @Nullable Object container) {
        return switch (container) {
            case SortedMap<?, ?> _, SortedSet<?> _ -> TREE_HEIGHT;
            case Map<?, ?> _, Set<?> _ -> 2;
            case null, default -> 1 + length(meter, container);
        };
    }

    /** Whether a container may be a hash table, and is slow with many keys of this kind. See {@link Meter#chargeWeakKey}. */
    static boolean isWeakKey(@Nullable Object container, @Nullable Object key) {
        return switch (key) {
            case Collection<?> _, Map<?, ?> _, Map.Entry<?, ?> _, Optional<?> _, Message _, ByteString _ ->
                !(container instanceof SortedMap || container instanceof SortedSet || container instanceof List);
            case null, default -> false;
        };
    }

    /** The length of a number without an exponent, in groups of nine digits. */
    static long words(@Nullable Object number) {
        return switch (number) {
            case BigInteger integer -> 1 + integer.bitLength() / 30;
            case BigDecimal decimal -> words(decimal.unscaledValue()) + Math.abs((long) decimal.scale()) / 9;
            case null, default -> 0;
        };
    }

    private static long encodedLength(Meter meter, Message message) {
        if (RECURSIVE.get(message.getClass())) {
            requireShallow(meter, message, 0);
        }
        // A message that contains another one many times can be longer than the largest int.
        return Integer.toUnsignedLong(message.getSerializedSize());
    }

    private static void requireShallow(Meter meter, Message message, int nesting) {
        if (nesting > Meter.MAX_NESTING) {
            throw new BrokenRuleError("a message is nested more than " + Meter.MAX_NESTING + " deep");
        }
        meter.charge(NESTED_MESSAGE);
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                continue;
            }
            if (field.isRepeated()) {
                for (Object nested : (List<?>) message.getField(field)) {
                    requireShallow(meter, (Message) nested, nesting + 1);
                }
            } else if (message.hasField(field)) {
                requireShallow(meter, (Message) message.getField(field), nesting + 1);
            }
        }
    }

    private static boolean hasCycle(Descriptor type, Set<String> entered, Set<String> left) {
        if (!entered.add(type.getFullName())) {
            return !left.contains(type.getFullName());
        }
        for (FieldDescriptor field : type.getFields()) {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && hasCycle(field.getMessageType(), entered, left)) {
                return true;
            }
        }
        left.add(type.getFullName());
        return false;
    }
}
