package io.quorate.protocol.limits;

import java.util.function.LongSupplier;

/** The clocks by which work is measured. A node passes those of its machine, and the simulator passes virtual ones. */
public interface WorkClocks {
    /** Returns a monotonic clock in nanoseconds. */
    LongSupplier nanos();

    /** Returns a clock of the processor time that the calling thread has used, in nanoseconds. */
    LongSupplier cpuNanos();

    /** Returns clocks with this monotonic time, on which computing takes no processor time. */
    static WorkClocks of(LongSupplier nanos) {
        return of(nanos, () -> 0);
    }

    /** Returns the given clocks as a pair. */
    static WorkClocks of(LongSupplier nanos, LongSupplier cpuNanos) {
        record Pair(LongSupplier nanos, LongSupplier cpuNanos) implements WorkClocks {}
        return new Pair(nanos, cpuNanos);
    }
}
