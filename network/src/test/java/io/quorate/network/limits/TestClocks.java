package io.quorate.network.limits;

import io.quorate.network.transport.AddressRange;
import io.quorate.network.transport.Clocks;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.limits.ResourceScope;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/** Clocks that move only when a test moves them. */
public final class TestClocks {
    /** {@link System#nanoTime} may start anywhere, and overflow. */
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1_000);

    private final AtomicLong cpuNanos = new AtomicLong();

    public Clocks clocks() {
        return new Clocks(InstantSource.system(), nanos::get, cpuNanos::get);
    }

    public void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    /** Lets the calling thread seem to have computed for so long. */
    public void compute(Duration time) {
        cpuNanos.addAndGet(time.toNanos());
    }

    /** A public host. */
    public static ResourceScope host(String network, int number) {
        return new Origin(new AddressRange(network), new AddressRange(network + " " + number)).publicScope();
    }
}
