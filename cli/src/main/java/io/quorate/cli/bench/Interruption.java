package io.quorate.cli.bench;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Makes Ctrl-C stop the benchmark instead of the process. The process ends once the measurement so far is printed, at
 * most five seconds later.
 */
final class Interruption implements AutoCloseable {
    private static final long PRINT_TIMEOUT_SECONDS = 5;

    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch printed = new CountDownLatch(1);
    private final Thread hook = new Thread(this::interrupted, "bench-interrupted");

    private Interruption() {}

    /** Starts to intercept Ctrl-C, until closed. */
    static Interruption listen() {
        Interruption interruption = new Interruption();
        Runtime.getRuntime().addShutdownHook(interruption.hook);
        return interruption;
    }

    boolean isRequested() {
        return requested.getCount() == 0;
    }

    /** Waits for Ctrl-C, at most {@code nanos}. Returns whether it came. */
    boolean await(long nanos) throws InterruptedException {
        return requested.await(Math.max(0, nanos), TimeUnit.NANOSECONDS);
    }

    private void interrupted() {
        requested.countDown();
        try {
            var _ = printed.await(PRINT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        printed.countDown();
        if (!isRequested()) {
            try {
                var _ = Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // The process is already ending for another reason. The hook has nothing to wait for.
                requested.countDown();
            }
        }
    }
}
