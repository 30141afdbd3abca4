package io.quorate.api.module.runtime;

import io.quorate.chain.work.WorkMeter;
import java.util.IdentityHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts the work and the depth of one call into a metered jar. Not thread-safe. */
public final class Meter {
    /** The units for a byte of memory. The work of a transaction then allocates at most 12.5 MB. */
    public static final int BYTE = 4;

    /** In frames of an ordinary method. They take a small part of a thread's stack, together with the frames of the JDK between them. */
    static final int MAX_DEPTH = 512;

    /** Of streams, views and functions that wrap each other, and of values that contain each other. The JDK follows these by recursion. */
    static final int MAX_NESTING = 64;

    /** Unwinding the stack, which is much slower than returning. */
    private static final int CATCH = 2_000;

    private static final int NOTE = 32 * BYTE;
    private static final ScopedValue<Meter> CURRENT = ScopedValue.newInstance();

    private final WorkMeter work;
    private final boolean isLoading;
    private int depth;
    private long weakKeys;
    private @Nullable IdentityHashMap<Object, Object> notes;

    private Meter(WorkMeter work, boolean isLoading) {
        this.work = work;
        this.isLoading = isLoading;
    }

    /** Runs code of a jar on this thread, and charges it to a meter. */
    public static <T> T run(WorkMeter work, Supplier<T> code) {
        return ScopedValue.where(CURRENT, new Meter(work, false)).call(code::get);
    }

    /** As {@link #run}, for the code that makes a jar's constants and modules. */
    public static <T> T load(WorkMeter work, Supplier<T> code) {
        return ScopedValue.where(CURRENT, new Meter(work, true)).call(code::get);
    }

    public static Meter current() {
        return CURRENT.get();
    }

    /** Begins a method that counts for some frames. Returns the depth before it. */
    public int enter(int frames) {
        int before = depth;
        depth += frames;
        if (depth > MAX_DEPTH) {
            throw new BrokenRuleError("the module's calls are nested more than " + MAX_DEPTH + " deep");
        }
        return before;
    }

    public void leave(int before) {
        depth = before;
    }

    /** Precedes every handler, and every {@code finally}. Neither runs after an error, or once the work is used up. */
    public void caught(Throwable thrown, int before, int frames) {
        if (thrown instanceof Error error) {
            throw error;
        }
        depth = before + frames;
        charge(CATCH);
    }

    public void charge(long units) {
        work.chargeComputation(units);
    }

    /** Charges for a number of steps. A negative number is free, since the operation then throws. */
    public void charge(long count, long unitsEach) {
        charge(times(Math.max(0, count), unitsEach));
    }

    /** Charges for an array of several dimensions. */
    public void chargeArrays(int[] lengths, int bytesEach) {
        long arrays = 1;
        for (int at = 0; at < lengths.length; at++) {
            charge(arrays, 16 * BYTE);
            arrays = times(arrays, Math.max(0, lengths[at]));
            charge(arrays, (long) BYTE * (at == lengths.length - 1 ? bytesEach : Integer.BYTES));
        }
    }

    /**
     * Charges for finding a key that a hash table cannot order, and whose hash codes are easily equal. The table may have to compare it
     * with every such key that this call has stored.
     */
    void chargeWeakKey(boolean isStored) {
        charge(weakKeys, 2);
        weakKeys += isStored ? 1 : 0;
    }

    void requireLoading() {
        if (!isLoading) {
            throw new BrokenRuleError(
                    "a module may add failure reasons only while it is loaded: keep each in a static final field");
        }
    }

    /** The product of two numbers that are not negative, or the largest number if it overflows. */
    static long times(long a, long b) {
        return Math.multiplyHigh(a, b) != 0 || a * b < 0 ? Long.MAX_VALUE : a * b;
    }

    /** What this call has {@linkplain #note noted} about an object of the JDK. */
    @Nullable
    Object noteOf(@Nullable Object subject) {
        return notes == null ? null : notes.get(subject);
    }

    /** Keeps the first note of an object, so that it does not matter whether the JDK has made a new view or returned an earlier one. */
    void note(Object subject, Object note) {
        charge(NOTE);
        if (notes == null) {
            notes = new IdentityHashMap<>();
        }
        notes.putIfAbsent(subject, note);
    }
}
