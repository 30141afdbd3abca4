package io.quorate.cli.decisions;

import io.quorate.api.rpc.DecisionJson;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Waits until a decision is closed, whatever happens to the node meanwhile. */
record DecisionWait(Poller poller, Polling.Clock clock, Consumer<String> progress) {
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
        AtomicReference<PollResult> latest = new AtomicReference<>(new Waiting(Optional.empty(), ""));
        Optional<String> reason = new Polling(clock, progress).until(limit, () -> {
            PollResult answer = poller.poll();
            if (!(answer instanceof Waiting waiting) || waiting.decision().isPresent()) {
                latest.set(answer);
            }
            return answer instanceof Waiting waiting ? Optional.of(waiting.reason()) : Optional.empty();
        });
        if (reason.isPresent()) {
            return new Outcome(false, ((Waiting) latest.get()).decision(), Optional.empty(), reason.get());
        }
        Closed closed = (Closed) latest.get();
        return new Outcome(true, Optional.of(closed.decision()), closed.receipt(), "");
    }
}
