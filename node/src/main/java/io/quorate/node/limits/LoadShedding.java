package io.quorate.node.limits;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shrinks all shares of untrusted peers at once while consensus lacks processor time (operations.md, Shares). Each
 * share fits a small machine, but their sum does not, and no share counts the garbage collector or the kernel. So this
 * class looks at the result: the next block is late, and threads of this process wake up late.
 *
 * <p>One thread calls {@link #sample}; any thread may read.
 */
public final class LoadShedding {
    /** The pause between two samples. */
    public static final Duration INTERVAL = Duration.ofMillis(50);

    static final int MAX_FACTOR = 32;

    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** A sample may be this late on a machine that has time to spare. */
    private static final long TOLERANCE_NANOS = Duration.ofMillis(2).toNanos();

    /** The process is starved once its samples have been this late in all. */
    private static final long STARVED_NANOS = Duration.ofMillis(50).toNanos();

    private static final long DOUBLING_NANOS = Duration.ofMillis(100).toNanos();

    /** Shares grow back slowly, or each final block would let the whole load in again. */
    private static final long HALVING_NANOS = Duration.ofSeconds(5).toNanos();

    /** Times the factor, this is the pause between two requests of untrusted peers for stored data. */
    private static final long REQUEST_NANOS = Duration.ofMillis(50).toNanos();

    private final BooleanSupplier blockIsLate;
    private final LongSupplier nanos;
    private final AtomicLong requestedAt;
    private volatile int factor = 1;
    // the sampling thread only
    private long sampledAt;
    private long changedAt;
    private long lostNanos;

    /**
     * Creates a shedding that has not begun.
     *
     * @param blockIsLate whether this node is a validator whose next final block is late
     * @param nanos a monotonic clock
     */
    public LoadShedding(BooleanSupplier blockIsLate, LongSupplier nanos) {
        this.blockIsLate = blockIsLate;
        this.nanos = nanos;
        this.sampledAt = nanos.getAsLong();
        this.changedAt = sampledAt;
        this.requestedAt = new AtomicLong(sampledAt);
    }

    /** The number by which each share of untrusted peers is divided now: 1 as a rule, at most {@value #MAX_FACTOR}. */
    public int factor() {
        return factor;
    }

    /** Whether to serve an untrusted peer's request for blocks or for a snapshot. If not, the peer asks again. */
    public boolean admitsRequest() {
        if (factor == 1) {
            return true;
        }
        long last = requestedAt.get();
        long now = nanos.getAsLong();
        return now - last >= factor * REQUEST_NANOS && requestedAt.compareAndSet(last, now);
    }

    /** Called {@link #INTERVAL} after the last call, by a thread that does nothing else. */
    public void sample() {
        long now = nanos.getAsLong();
        long delay = now - sampledAt - INTERVAL.toNanos();
        sampledAt = now;
        lostNanos = Math.max(0, Math.min(2 * STARVED_NANOS, lostNanos + delay - TOLERANCE_NANOS));
        if (lostNanos >= STARVED_NANOS && blockIsLate.getAsBoolean()) {
            if (now - changedAt >= DOUBLING_NANOS) {
                change(Math.min(MAX_FACTOR, 2 * factor), now);
            }
        } else if (factor > 1 && now - changedAt >= HALVING_NANOS) {
            change(factor / 2, now);
        }
    }

    private void change(int next, long now) {
        if (factor == 1) {
            LOG.info(
                    "a block is late while this machine is busy: untrusted peers and callers from other machines get less time");
        } else if (next == 1) {
            LOG.info("untrusted peers and callers from other machines have their full shares of time again");
        }
        factor = next;
        changedAt = now;
    }
}
