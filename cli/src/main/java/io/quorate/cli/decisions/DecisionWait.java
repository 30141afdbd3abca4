package io.quorate.cli.decisions;

import io.quorate.api.rpc.DecisionJson;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Waits until a decision is closed, whatever happens to the node meanwhile. */
record DecisionWait(Question question, Clock clock, Consumer<String> progress) {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Asks once for the decision. */
    interface Question {
        /**
         * Asks the node.
         *
         * @throws io.quorate.node.config.OperatorException if asking again cannot help
         */
        Answer ask() throws InterruptedException;
    }

    /** What was learnt by asking once. */
    sealed interface Answer {}

    /** The decision, with its votes, and with a receipt if one was asked for. */
    record Closed(DecisionJson decision, Optional<Receipt> receipt) implements Answer {}

    /** The decision is still open, or nobody has opened it, or no node can tell. */
    record Waiting(Optional<DecisionJson> decision, String reason) implements Answer {}

    /** The passing of time. */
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
     * @param decision the last that a node told, if any did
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

    /** Waits until the decision is closed or the time is up; without a limit as long as it takes. Asks at least once. */
    Outcome until(Optional<Duration> limit) throws InterruptedException {
        long start = clock.nanos();
        Optional<DecisionJson> known = Optional.empty();
        String told = "";
        while (true) {
            Answer answer = question.ask();
            if (answer instanceof Closed closed) {
                return new Outcome(true, Optional.of(closed.decision()), closed.receipt(), "");
            }
            Waiting waiting = (Waiting) answer;
            if (waiting.decision().isPresent()) {
                known = waiting.decision();
            }
            if (!waiting.reason().equals(told)) {
                told = waiting.reason();
                progress.accept("waiting: " + told);
            }
            Duration passed = Duration.ofNanos(clock.nanos() - start);
            Duration left = limit.map(whole -> whole.minus(passed)).orElse(INTERVAL);
            if (left.isNegative() || left.isZero()) {
                return new Outcome(false, known, Optional.empty(), told);
            }
            clock.pause(left.compareTo(INTERVAL) < 0 ? left : INTERVAL);
        }
    }
}
