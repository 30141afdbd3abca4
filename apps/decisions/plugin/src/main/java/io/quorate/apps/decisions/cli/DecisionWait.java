package io.quorate.apps.decisions.cli;

import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.cli.audit.Polling;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Waits until a decision is closed, whatever happens to the node meanwhile. */
record DecisionWait(Poller poller, Polling.Clock clock, Consumer<String> progress) {
    /** Polls the decision once. */
    interface Poller {
        /**
         * Queries the node.
         *
         * @throws io.quorate.node.errors.OperatorException if a retry cannot help
         */
        PollResult poll() throws InterruptedException;
    }

    /** The result of one poll. */
    sealed interface PollResult {}

    /** The end of the wait: the decision, with its votes, and with a receipt if one was asked for. */
    record Closed(DecisionJson decision, Optional<Receipt> receipt) implements PollResult {}

    /** The decision is still open or not yet opened, or no node is available. */
    record Waiting(Optional<DecisionJson> decision, String reason) implements PollResult {}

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
        Observer observer = new Observer();
        var _ = new Polling(clock, progress).until(limit, observer);
        return observer.outcome;
    }

    /** Keeps what the polls have shown so far. */
    private final class Observer implements Polling.Poll {
        private Outcome outcome = new Outcome(false, Optional.empty(), Optional.empty(), "");

        @Override
        public Optional<String> run() throws InterruptedException {
            PollResult answer = poller.poll();
            if (answer instanceof Closed closed) {
                outcome = new Outcome(true, Optional.of(closed.decision()), closed.receipt(), "");
                return Optional.empty();
            }
            Waiting waiting = (Waiting) answer;
            outcome = new Outcome(false, waiting.decision().or(outcome::decision), Optional.empty(), waiting.reason());
            return Optional.of(waiting.reason());
        }
    }
}
