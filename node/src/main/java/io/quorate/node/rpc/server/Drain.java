package io.quorate.node.rpc.server;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tracks in-flight calls and readiness probes, for a graceful shutdown. Thread-safe. */
final class Drain {
    /** A load balancer polls {@code /ready} at least this often. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(30);

    private final LongSupplier nanoClock;
    private int calls;
    private boolean begun;
    private OptionalLong probed = OptionalLong.empty();

    Drain(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Called for each request of {@code /ready}. Returns whether the server is stopping. */
    synchronized boolean probe() {
        probed = OptionalLong.of(nanoClock.getAsLong());
        return begun;
    }

    /** The server is stopping from now on. Returns whether a load balancer seems to be watching. */
    synchronized boolean begin() {
        begun = true;
        return probed.isPresent() && nanoClock.getAsLong() - probed.getAsLong() < PROBE_INTERVAL.toNanos();
    }

    synchronized void callBegan() {
        calls++;
    }

    synchronized void callEnded() {
        calls--;
        notifyAll();
    }

    /** Waits until all calls are answered, but not longer than {@code timeout}. Returns how many are not. */
    synchronized int awaitCalls(Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos(); calls > 0 && left > 0; left = end - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return calls;
    }
}
