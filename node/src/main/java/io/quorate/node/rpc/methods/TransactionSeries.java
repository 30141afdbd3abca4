package io.quorate.node.rpc.methods;

import io.quorate.chain.module.Operation;
import io.quorate.node.rpc.methods.SignedCalls.Executed;
import io.quorate.node.rpc.methods.SignedCalls.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Sends the operations of one call in successive waves of transactions, each once the one before it is final. Doing that here saves a distant
 * caller a round trip for each. Used once.
 */
final class TransactionSeries {
    private final Wave wave;
    private final Turns turns;
    private final Predicate<List<Executed>> mayGoOn;
    private final LongSupplier nanos;
    private final Duration timeout;
    private final long began;
    private final List<Executed> done = new ArrayList<>();

    /** Sends the first of the remaining operations, in one or more transactions. */
    interface Wave {
        List<CompletableFuture<Part>> send(List<byte[]> remaining, Duration left);
    }

    /**
     * What has become of one transaction of a wave.
     *
     * @param outcomes one failure, or else those of its first operations, which have all executed
     * @param isWhole whether no operation has failed
     */
    record Part(List<Outcome> outcomes, boolean isWhole) {}

    /** Makes the caller pay for the signing of further transactions. */
    interface Turns {
        /** Runs a step when it is the caller's turn, or with false if it gets none. */
        CompletableFuture<List<Outcome>> take(Function<Boolean, CompletableFuture<List<Outcome>>> step);
    }

    /** @param mayGoOn whether a further transaction may follow all these results */
    TransactionSeries(Wave wave, Turns turns, Predicate<List<Executed>> mayGoOn, LongSupplier nanos, Duration timeout) {
        this.wave = wave;
        this.turns = turns;
        this.mayGoOn = mayGoOn;
        this.nanos = nanos;
        this.timeout = timeout;
        this.began = nanos.getAsLong();
    }

    /** The outcomes of the operations that took effect or, if there is none, the failure of the first. */
    CompletableFuture<List<Outcome>> send(List<Operation> operations) {
        List<byte[]> all = operations.stream().map(Operation::encode).toList();
        return await(all, wave.send(all, timeout));
    }

    private CompletableFuture<List<Outcome>> await(List<byte[]> all, List<CompletableFuture<Part>> parts) {
        return parts.getFirst().thenCompose(part -> {
            if (!(part.outcomes().getFirst() instanceof Executed)) {
                return done.isEmpty() ? CompletableFuture.completedFuture(part.outcomes()) : end();
            }
            part.outcomes().forEach(outcome -> done.add((Executed) outcome));
            if (!part.isWhole() || done.size() == all.size() || !mayGoOn.test(done)) {
                return end();
            }
            return parts.size() > 1
                    ? await(all, parts.subList(1, parts.size()))
                    : turns.take(granted -> goOn(granted, all));
        });
    }

    /** A transaction that begins late would probably time out, and be sent twice. */
    private CompletableFuture<List<Outcome>> goOn(boolean granted, List<byte[]> all) {
        Duration left = timeout.minusNanos(nanos.getAsLong() - began);
        return granted && left.compareTo(timeout.dividedBy(2)) >= 0
                ? await(all, wave.send(all.subList(done.size(), all.size()), left))
                : end();
    }

    private CompletableFuture<List<Outcome>> end() {
        return CompletableFuture.completedFuture(List.copyOf(done));
    }
}
