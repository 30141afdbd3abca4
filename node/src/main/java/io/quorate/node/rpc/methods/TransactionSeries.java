package io.quorate.node.rpc.methods;

import io.quorate.chain.module.Operation;
import io.quorate.node.rpc.methods.GroupCommit.Sent;
import io.quorate.node.rpc.methods.SignedCalls.Executed;
import io.quorate.node.rpc.methods.SignedCalls.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Sends the operations of one call in successive transactions. The chain orders only the operations within a transaction, so each
 * is sent once the one before it is final. Doing that here saves a distant caller a round trip for each. Used once.
 */
final class TransactionSeries {
    private final GroupCommit.Signing signing;
    private final OutcomeOf outcomeOf;
    private final Turns turns;
    private final boolean shares;
    private final Predicate<List<Executed>> mayGoOn;
    private final LongSupplier nanos;
    private final Duration timeout;
    private final long began;
    private final List<Outcome> outcomes = new ArrayList<>();

    /** Reads the outcome of an operation from its transaction. */
    interface OutcomeOf {
        Outcome at(Sent sent, int index);
    }

    /** Makes the caller pay for the signing of further transactions. */
    interface Turns {
        /** Runs a step when it is the caller's turn, or with false if it gets none. */
        CompletableFuture<List<Outcome>> take(Function<Boolean, CompletableFuture<List<Outcome>>> step);
    }

    /**
     * @param shares whether a transaction may have several of the operations
     * @param mayGoOn whether a further transaction may follow all these results
     */
    TransactionSeries(
            GroupCommit.Signing signing,
            OutcomeOf outcomeOf,
            Turns turns,
            boolean shares,
            Predicate<List<Executed>> mayGoOn,
            LongSupplier nanos,
            Duration timeout) {
        this.signing = signing;
        this.outcomeOf = outcomeOf;
        this.turns = turns;
        this.shares = shares;
        this.mayGoOn = mayGoOn;
        this.nanos = nanos;
        this.timeout = timeout;
        this.began = nanos.getAsLong();
    }

    /** The outcomes of the operations that took effect or, if there is none, the failure of the first. */
    CompletableFuture<List<Outcome>> send(List<Operation> operations) {
        return sendNext(operations.stream().map(Operation::encode).toList(), timeout);
    }

    private CompletableFuture<List<Outcome>> sendNext(List<byte[]> remaining, Duration left) {
        List<byte[]> next = shares ? GroupCommit.fitting(remaining) : remaining.subList(0, 1);
        return sendUpToFailure(next, left).thenCompose(sent -> {
            Outcome first = outcomeOf.at(sent, 0);
            if (!(first instanceof Executed)) {
                return CompletableFuture.completedFuture(outcomes.isEmpty() ? List.of(first) : outcomes);
            }
            List<Executed> done = IntStream.range(
                            0, sent.transaction().operations().size())
                    .mapToObj(index -> (Executed) outcomeOf.at(sent, index))
                    .toList();
            outcomes.addAll(done);
            if (done.size() < next.size()
                    || next.size() == remaining.size()
                    || !mayGoOn.test(outcomes.stream().map(Executed.class::cast).toList())) {
                return CompletableFuture.completedFuture(outcomes);
            }
            return turns.take(granted -> goOn(granted, remaining.subList(next.size(), remaining.size())));
        });
    }

    /** A transaction that begins late would probably time out, and be sent twice. */
    private CompletableFuture<List<Outcome>> goOn(boolean granted, List<byte[]> remaining) {
        Duration left = timeout.minusNanos(nanos.getAsLong() - began);
        return granted && left.compareTo(timeout.dividedBy(2)) >= 0
                ? sendNext(remaining, left)
                : CompletableFuture.completedFuture(outcomes);
    }

    /** If an operation after the first fails, those before it are sent again without it. */
    private CompletableFuture<Sent> sendUpToFailure(List<byte[]> operations, Duration left) {
        return signing.send(operations, left).whenEnded().thenCompose(sent -> {
            int failed = GroupCommit.failedOperation(sent.completion()).orElse(0);
            return failed > 0
                    ? sendUpToFailure(operations.subList(0, failed), left)
                    : CompletableFuture.completedFuture(sent);
        });
    }
}
