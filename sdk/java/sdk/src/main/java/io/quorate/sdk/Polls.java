package io.quorate.sdk;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Repeats a request for news until there is some, or a time has passed. */
final class Polls {
    /** The longest wait at a node. A silent node is noticed only after its wait. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    /** The node waits. This only keeps one that does not from causing a busy loop. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private Polls() {}

    /** @param request gets the time for which the node may wait. It is made at least once */
    static <T> List<T> until(Duration wait, Function<Duration, List<T>> request) {
        if (wait.isNegative()) {
            throw new IllegalArgumentException("the time to wait must not be negative, but is " + wait);
        }
        long began = System.nanoTime();
        for (Duration left = wait; ; ) {
            long asked = System.nanoTime();
            List<T> news = request.apply(left.compareTo(LONGEST_WAIT) < 0 ? left : LONGEST_WAIT);
            if (!news.isEmpty()
                    || wait.minusNanos(System.nanoTime() - began + PAUSE_NANOS).isNegative()) {
                return news;
            }
            try {
                TimeUnit.NANOSECONDS.sleep(asked + PAUSE_NANOS - System.nanoTime());
            } catch (InterruptedException e) {
                throw Retries.interrupted(e, false);
            }
            left = wait.minusNanos(System.nanoTime() - began);
            if (left.isNegative()) {
                return news;
            }
        }
    }
}
