package io.quorate.cli.bench;

import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.client.Submission;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** Sends transactions with the asynchronous calls of the Java client. Each pending one has a socket, but no thread. */
final class RpcLink implements NodeLink {
    /** Additional time for the response, beyond the node's own wait for finality. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final Executor loop;
    private final Supplier<CompletableFuture<TransactionOutcome>> calls;
    private final int maxPending;
    private int pending;

    private RpcLink(Executor loop, int maxPending, Supplier<CompletableFuture<TransactionOutcome>> calls) {
        this.loop = loop;
        this.maxPending = maxPending;
        this.calls = calls;
    }

    /**
     * A link that submits signed transactions, and fails over. Sends nothing yet.
     *
     * @param loop the timeline's thread
     * @param nodes in the order in which they are tried
     * @param maxPending maximum number of transactions that wait for their outcome
     * @param timeout maximum time for a transaction to become final
     */
    static RpcLink submitting(
            Executor loop,
            Supplier<Transaction> transactions,
            List<RpcConnection.Node> nodes,
            int maxPending,
            Duration timeout) {
        QuorateClient client = new QuorateClient(new RpcConnection(nodes, GRACE));
        return new RpcLink(
                loop,
                maxPending,
                () -> client.submitAsync(transactions.get(), timeout, loop).thenApply(RpcLink::outcomeOf));
    }

    /** A link that calls {@code kv.put}. It does not fail over, because no other node has the key that signs. */
    static RpcLink putting(
            Executor loop, Supplier<ObjectNode> writes, RpcConnection.Node node, int maxPending, Duration timeout) {
        RpcConnection connection = new RpcConnection(List.of(node), timeout);
        return new RpcLink(
                loop,
                maxPending,
                () -> connection
                        .callAsync("kv.put", writes.get(), Duration.ZERO, loop)
                        .thenApply(written -> written.has("height")
                                ? new TransactionOutcome.Final()
                                : new TransactionOutcome.Failed(FailureKinds.MALFORMED)));
    }

    @Override
    public boolean free() {
        return pending < maxPending;
    }

    @Override
    public void send(Consumer<TransactionOutcome> ended) {
        pending++;
        var _ = calls.get()
                .exceptionally(RpcLink::failureOf)
                .thenAcceptAsync(
                        outcome -> {
                            pending--;
                            ended.accept(outcome);
                        },
                        loop);
    }

    private static TransactionOutcome outcomeOf(Submission submission) {
        return submission instanceof Submission.Final done && done.result() instanceof TransactionResult.Ok
                ? new TransactionOutcome.Final()
                : new TransactionOutcome.Failed(FailureKinds.of(submission));
    }

    private static TransactionOutcome failureOf(Throwable wrapped) {
        if (wrapped.getCause() instanceof RpcErrorException error) {
            return new TransactionOutcome.Failed(FailureKinds.of(error));
        }
        return new TransactionOutcome.Failed(
                wrapped.getCause() instanceof IOException failure ? FailureKinds.of(failure) : Recorder.OTHER);
    }
}
