package io.quorate.api.module.runtime;

import static io.quorate.api.module.runtime.Sizes.comparisons;
import static io.quorate.api.module.runtime.Sizes.length;
import static io.quorate.api.module.runtime.Sizes.memory;
import static io.quorate.api.module.runtime.Sizes.weigh;

import java.math.MathContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of a library method's price that its operands or its result decide. The list of methods names these constants.
 *
 * <p>The first operand is the receiver, or null if there is none. A charge comes before the call, unless the call's time and memory are
 * a small multiple of its operands, which were paid for when they were made.
 */
public enum Charge {
    /** Compares, searches or moves all operands, many bytes at once. */
    SCANS,
    /** Reads all operands one character at a time. */
    READS,
    /** Reads the arguments, with what a collection among them contains. */
    READS_ARGUMENTS,
    /** Searches the receiver for a text, and may compare that at each position. */
    SEARCHES,
    /** Replaces each occurrence of the first argument by the second. */
    REPLACES,
    /** Copies the receiver a number of times. */
    REPEATS,
    /** Copies the arguments. */
    COPIES,
    /** Copies the receiver. */
    COPIES_RECEIVER,
    /** Allocates or copies as many elements as the first argument of the type int says. */
    RESERVES,
    /** Allocates or copies as many elements as the last argument of the type int says. */
    COUNTS,
    /** Copies the elements between the last two arguments. */
    SPANS,
    /** Visits each element of the receiver and the arguments. */
    VISITS,
    /** Moves the elements of a list that follow an index. */
    SHIFTS,
    /** Moves all elements of a list, but none of another collection. */
    SHIFTS_ALL,
    /** Moves all elements of the list that the receiver is a view of, if there is one. */
    MOVES,
    /** Asks a collection for its size. */
    SIZES,
    /** Compares all operands, with what they contain. */
    COMPARES,
    /** Compares the arguments, with what they contain. */
    COMPARES_ARGUMENTS,
    /** Finds the first argument in the receiver. */
    FINDS,
    /** Finds each element of the first argument in the receiver. */
    FINDS_ALL,
    /** Finds each element of the receiver in the first argument. */
    FILTERS,
    /** Searches the sorted first argument for the second. */
    BISECTS,
    /** Adds the first argument to a collection, or as a key to a map. */
    INSERTS,
    /** Adds each element of the first argument to the receiver, or to a new sorted collection. */
    INSERTS_ALL,
    /** Sorts the receiver, or else the first argument. */
    SORTS,
    /** Multiplies or divides large numbers. A scale, a precision or a text among the arguments counts as a further number. */
    CALCULATES,
    /** Raises the receiver to a power. */
    RAISES,
    /** Decodes messages from the operands. */
    PARSES,
    /** Changes an object that a constant may hold, and so fails unless the jar is being loaded. */
    LOADS,

    /** Returns new memory. */
    MAKES,
    /** Returns a message or a builder's list, which may have been copied, or be encoded later. */
    BUILDS,
    /** Returns a view, function or builder that wraps its operands. */
    WRAPS,
    /** Returns a range of a sorted collection. */
    RANGES,
    /** Returns a stream, which is charged for each element that leaves it. */
    STREAMS;

    private static final int WIDEST = Long.BYTES * Meter.BYTE;

    /** Whether this is charged by {@link #after}, and not by {@link #before}. */
    public boolean isAfter() {
        return compareTo(MAKES) >= 0;
    }

    public void before(Meter meter, @Nullable Object[] operands) {
        Object receiver = operands[0];
        Object first = operands.length > 1 ? operands[1] : null;
        switch (this) {
            case SCANS -> meter.charge(lengths(meter, operands) / 8);
            case READS -> meter.charge(lengths(meter, operands), 2);
            case READS_ARGUMENTS -> {
                for (int at = 1; at < operands.length; at++) {
                    boolean isNested = operands[at] instanceof Collection || operands[at] instanceof Map;
                    meter.charge(isNested ? weigh(meter, operands[at]) : length(meter, operands[at]), 2);
                }
            }
            case SEARCHES -> meter.charge(length(meter, receiver), 1 + length(meter, first) / 2);
            case REPLACES -> meter.charge(occurrences(receiver, first), 20 + memory(meter, operands[2]));
            case REPEATS -> meter.charge(number(first), memory(meter, receiver));
            case COPIES -> {
                for (int at = 1; at < operands.length; at++) {
                    meter.charge(memory(meter, operands[at]));
                }
            }
            case COPIES_RECEIVER -> meter.charge(memory(meter, receiver));
            case RESERVES -> meter.charge(number(first instanceof Integer ? first : operands[2]), widthOf(first));
            case COUNTS -> meter.charge(lastNumber(operands), Meter.BYTE);
            case SPANS ->
                meter.charge(
                        number(operands[operands.length - 1]) - number(operands[operands.length - 2]), widthOf(first));
            case VISITS -> meter.charge(lengths(meter, operands), 8);
            case SHIFTS -> meter.charge((length(meter, receiver) - number(first)) / 4, 1);
            case SHIFTS_ALL -> meter.charge(receiver instanceof List<?> list ? list.size() / 4 : 0);
            case MOVES -> meter.charge(Wrapper.lengthOfBase(meter, receiver) / 4);
            case SIZES -> length(meter, receiver);
            case COMPARES, COMPARES_ARGUMENTS -> {
                for (int at = this == COMPARES ? 0 : 1; at < operands.length; at++) {
                    Object operand = operands[at];
                    meter.charge(
                            weigh(meter, operand),
                            operand instanceof Set || operand instanceof Map ? comparisons(meter, operand) : 0);
                }
            }
            case FINDS -> find(meter, receiver, first);
            case FINDS_ALL -> Sizes.parts(first).forEach(element -> find(meter, receiver, element));
            case FILTERS -> Sizes.parts(receiver).forEach(element -> find(meter, first, element));
            case BISECTS -> meter.charge(weigh(meter, operands[2]), Sizes.TREE_HEIGHT);
            case INSERTS -> insert(meter, receiver, first);
            case INSERTS_ALL -> {
                Collection<?> elements = first instanceof Map<?, ?> map ? map.keySet() : Sizes.parts(first);
                elements.forEach(element -> insert(meter, receiver, element));
            }
            case SORTS -> {
                Object elements = receiver != null ? receiver : first;
                meter.charge(
                        weigh(meter, elements), 2L * (Long.SIZE - Long.numberOfLeadingZeros(length(meter, elements))));
            }
            case CALCULATES -> {
                long words = 0;
                for (Object operand : operands) {
                    words += switch (operand) {
                        case Integer digits -> Math.abs((long) digits) / 9;
                        case MathContext context -> context.getPrecision() / 9;
                        case null, default -> Sizes.words(operand) + length(meter, operand) / 4;
                    };
                }
                meter.charge(words + 8, 8 * words);
            }
            case RAISES -> {
                long words = Meter.times(Sizes.words(receiver), Math.abs(number(first)));
                meter.charge(words, words);
            }
            case PARSES -> meter.charge(lengths(meter, operands), 32);
            case LOADS -> meter.requireLoading();
            case MAKES, BUILDS, WRAPS, RANGES, STREAMS -> throw new IllegalStateException(this + " needs the result");
        }
    }

    /** Returns what the module gets as the result. */
    public @Nullable Object after(@Nullable Object result, Meter meter, @Nullable Object[] operands) {
        switch (this) {
            case MAKES -> meter.charge(memory(meter, result));
            case BUILDS -> meter.charge(length(meter, result), result instanceof Map ? 40 : 1);
            case WRAPS, RANGES -> Wrapper.note(meter, result, operands, this == RANGES);
            case STREAMS -> {
                Object stream = Stages.metered(meter, result);
                Wrapper.note(meter, stream, operands, false);
                return stream;
            }
            default -> throw new IllegalStateException(this + " is charged before the call");
        }
        return result;
    }

    /** The bits of a NaN depend on the processor and on the compiler, and Protobuf would store them. */
    public static double canonical(double value) {
        return Double.isNaN(value) ? Double.NaN : value;
    }

    public static float canonical(float value) {
        return Float.isNaN(value) ? Float.NaN : value;
    }

    static void find(Meter meter, @Nullable Object container, @Nullable Object element) {
        meter.charge(weigh(meter, element), comparisons(meter, container));
        if (Sizes.isWeakKey(container, element)) {
            meter.chargeWeakKey(false);
        }
    }

    /** A collection that does not exist yet is charged both as a sorted one and as a hash table. */
    static void insert(Meter meter, @Nullable Object container, @Nullable Object element) {
        if (container == null || container instanceof Set || container instanceof Map) {
            meter.charge(weigh(meter, element), container == null ? Sizes.TREE_HEIGHT : comparisons(meter, container));
            meter.charge(Sizes.ENTRY);
            if (Sizes.isWeakKey(container, element)) {
                meter.chargeWeakKey(true);
            }
        } else {
            meter.charge(2 * Sizes.ELEMENT);
        }
    }

    /** The units for an element of a copy of the operand. */
    private static int widthOf(@Nullable Object operand) {
        return operand instanceof byte[] || operand instanceof CharSequence ? Meter.BYTE : WIDEST;
    }

    private static long lengths(Meter meter, @Nullable Object[] operands) {
        long sum = 0;
        for (Object operand : operands) {
            sum += length(meter, operand);
        }
        return sum;
    }

    private static long occurrences(@Nullable Object text, @Nullable Object target) {
        String whole = String.valueOf(text);
        String part = String.valueOf(target);
        if (part.isEmpty()) {
            return whole.length() + 1L;
        }
        long count = 0;
        for (int at = whole.indexOf(part); at >= 0; at = whole.indexOf(part, at + part.length())) {
            count++;
        }
        return count;
    }

    private static long number(@Nullable Object operand) {
        return operand instanceof Integer number ? number : 0;
    }

    private static long lastNumber(@Nullable Object[] operands) {
        int last = operands.length - 1;
        return number(operands[last] instanceof Integer ? operands[last] : operands[last - 1]);
    }
}
