package io.quorate.cli.audit;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Repeats a poll until it has an outcome, and says why it waits whenever the reason changes. */
public record Polling(Clock clock, Consumer<String> progress) {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** One poll. */
    public interface Poll {
        /** Returns why to go on waiting; empty to end the wait. */
        Optional<String> run() throws InterruptedException;
    }

    /** A monotonic clock that tests can replace. */
    public interface Clock {
        Clock SYSTEM = new Clock() {
            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void pause(Duration duration) throws InterruptedException {
                Thread.sleep(duration.toMillis());
            }
        };

        long nanos();

        void pause(Duration duration) throws InterruptedException;
    }

    /** Polls at least once. Returns the last reason to wait if the limit expired, and otherwise nothing. */
    public Optional<String> until(Optional<Duration> limit, Poll poll) throws InterruptedException {
        long start = clock.nanos();
        String lastReason = "";
        while (true) {
            Optional<String> reason = poll.run();
            if (reason.isEmpty()) {
                return reason;
            }
            if (!reason.get().equals(lastReason)) {
                lastReason = reason.get();
                progress.accept("waiting: " + lastReason);
            }
            Duration passed = Duration.ofNanos(clock.nanos() - start);
            Duration left = limit.map(whole -> whole.minus(passed)).orElse(INTERVAL);
            if (left.isNegative() || left.isZero()) {
                return reason;
            }
            clock.pause(left.compareTo(INTERVAL) < 0 ? left : INTERVAL);
        }
    }
}
