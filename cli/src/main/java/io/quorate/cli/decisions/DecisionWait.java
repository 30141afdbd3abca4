package io.quorate.cli.decisions;

import io.quorate.api.rpc.DecisionJson;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Waits until a decision is closed, whatever happens to the node meanwhile. */
record DecisionWait(Poller poller, Clock clock, Consumer<String> progress) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** Polls the decision once. */
    interface Poller {
        /**
         * Queries the node.
         *
         * @throws io.quorate.node.config.OperatorException if a retry cannot help
         */
        PollResult poll() throws InterruptedException;
    }

    /** The result of one poll. */
    sealed interface PollResult {}

    /** The end of the wait: the decision, with its votes, and with a receipt if one was asked for. */
    record Closed(DecisionJson decision, Optional<Receipt> receipt) implements PollResult {}

    /** The decision is still open or not yet opened, or no node is available. */
    record Waiting(Optional<DecisionJson> decision, String reason) implements PollResult {}

    /** A monotonic clock that tests can replace. */
    interface Clock {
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

    /**
     * How the wait ended.
     *
     * @param decision the last reported state, if any
     * @param reason why it was still waiting; empty if the decision is closed
     */
    record Outcome(boolean closed, Optional<DecisionJson> decision, Optional<Receipt> receipt, String reason) {
        String status() {
            return decision.map(each -> each.opened().status().name()).orElse("");
        }

        /** The value that was decided. */
        Optional<String> result() {
            return decision.filter(each -> closed && status().equals("DECIDED"))
                    .flatMap(each -> each.ended().result());
        }

        boolean decided(String value) {
            return result().filter(value::equals).isPresent();
        }
    }

    /** Waits until the decision is closed or the limit, if any, expires. Polls at least once. */
    Outcome until(Optional<Duration> limit) throws InterruptedException {
        long start = clock.nanos();
        Optional<DecisionJson> known = Optional.empty();
        String lastReason = "";
        while (true) {
            PollResult answer = poller.poll();
            if (answer instanceof Closed closed) {
                return new Outcome(true, Optional.of(closed.decision()), closed.receipt(), "");
            }
            Waiting waiting = (Waiting) answer;
            if (waiting.decision().isPresent()) {
                known = waiting.decision();
            }
            if (!waiting.reason().equals(lastReason)) {
                lastReason = waiting.reason();
                progress.accept("waiting: " + lastReason);
            }
            Duration passed = Duration.ofNanos(clock.nanos() - start);
            Duration left = limit.map(whole -> whole.minus(passed)).orElse(POLL_INTERVAL);
            if (left.isNegative() || left.isZero()) {
                return new Outcome(false, known, Optional.empty(), lastReason);
            }
            clock.pause(left.compareTo(POLL_INTERVAL) < 0 ? left : POLL_INTERVAL);
        }
    }
}
