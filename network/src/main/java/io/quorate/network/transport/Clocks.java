package io.quorate.network.transport;

import io.quorate.protocol.limits.WorkClocks;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The clocks that the servers use.
 *
 * @param wall wall clock, for the expiry of transactions
 * @param nanos monotonic clock in nanoseconds, for rate limits and the circuit breaker
 * @param cpuNanos processor time used by the calling thread, in nanoseconds
 */
public record Clocks(InstantSource wall, LongSupplier nanos, LongSupplier cpuNanos) implements WorkClocks {
    /** This machine's clocks. */
    public static Clocks system() {
        return new Clocks(
                InstantSource.system(), System::nanoTime, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    }
}
