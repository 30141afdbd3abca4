package io.quorate.node.rpc.methods;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Rejects votes at once while the node cannot process them (rpc.md). Five consecutive server-side failures
 * open the breaker for 30 s. Then one call is let through as a probe, which closes the breaker or opens it again.
 * Thread-safe.
 */
final class CircuitBreaker {
    static final int FAILURE_THRESHOLD = 5;
    static final Duration OPEN_DURATION = Duration.ofSeconds(30);

    private final LongSupplier nanos;
    private int consecutiveFailures;
    private boolean open;
    private boolean probing;
    private long openedAt;
    /** How often the breaker has opened: calls from before the last opening must not close it. */
    private long openings;

    CircuitBreaker(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** A call that was let through. Exactly one of the methods must be called when it ends. */
    final class Attempt {
        private final boolean probe;
        private final long openingsAtStart = openings;

        private Attempt(boolean probe) {
            this.probe = probe;
        }

        /** The call succeeded, or failed with a client error. */
        void succeeded() {
            synchronized (CircuitBreaker.this) {
                if (open && !(probe && openingsAtStart == openings)) {
                    return; // only the current probe closes the breaker
                }
                open = false;
                probing = false;
                consecutiveFailures = 0;
            }
        }

        /** The call failed on the server side. */
        void failed() {
            synchronized (CircuitBreaker.this) {
                consecutiveFailures++;
                if (probe || (!open && consecutiveFailures >= FAILURE_THRESHOLD)) {
                    open = true;
                    openings++;
                    probing = false;
                    openedAt = nanos.getAsLong();
                }
            }
        }

        /**
         * The call was not made after all. It counts neither way; if it was the probe, the next call becomes the probe.
         */
        void notMade() {
            synchronized (CircuitBreaker.this) {
                if (probe) {
                    probing = false;
                }
            }
        }
    }

    /** Lets a call through if the breaker is closed or a probe is due; else empty. */
    synchronized Optional<Attempt> admit() {
        if (!open) {
            return Optional.of(new Attempt(false));
        }
        if (probing || nanos.getAsLong() - openedAt < OPEN_DURATION.toNanos()) {
            return Optional.empty();
        }
        probing = true;
        return Optional.of(new Attempt(true));
    }

    /** Lets a call through even if the breaker is open. Its outcome counts like that of any other call. */
    synchronized Attempt always() {
        return new Attempt(false);
    }
}
