package io.quorate.cli.bench;

import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.client.Submission;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends transactions with the Java client, which fails over to the other nodes. Each pending transaction has a thread
 * and a client of its own, because calls block, and one client keeps only a few connections open.
 */
final class RpcLink implements NodeLink {
    /** Additional time for the response, beyond the node's own wait for finality. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final Timeline timeline;
    private final Executor callers;
    private final Supplier<Transaction> transactions;
    private final Duration timeout;

    /** The client that was used last comes first, so that no more connections are opened than the load needs. */
    private final Deque<QuorateClient> idle = new ArrayDeque<>();

    /**
     * Creates a link. Sends nothing yet.
     *
     * @param nodes in the order in which they are tried
     * @param maxPending maximum number of transactions that wait for their outcome
     * @param timeout maximum time for a transaction to become final
     */
    RpcLink(
            Timeline timeline,
            Executor callers,
            Supplier<Transaction> transactions,
            List<RpcConnection.Node> nodes,
            int maxPending,
            Duration timeout) {
        this.timeline = timeline;
        this.callers = callers;
        this.transactions = transactions;
        this.timeout = timeout;
        while (idle.size() < maxPending) {
            idle.push(new QuorateClient(new RpcConnection(nodes, GRACE)));
        }
    }

    @Override
    public boolean free() {
        return !idle.isEmpty();
    }

    @Override
    public void send(Consumer<TransactionOutcome> ended) {
        QuorateClient client = idle.pop();
        callers.execute(() -> {
            try {
                TransactionOutcome outcome = submit(client);
                timeline.at(timeline.nanos(), () -> {
                    idle.push(client);
                    ended.accept(outcome);
                });
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the run has ended, and has counted the transaction as pending
            }
        });
    }

    private TransactionOutcome submit(QuorateClient client) throws InterruptedException {
        try {
            Submission submission = client.submit(transactions.get(), timeout);
            return submission instanceof Submission.Final done && done.result() instanceof TransactionResult.Ok
                    ? new TransactionOutcome.Final()
                    : new TransactionOutcome.Failed(FailureKinds.of(submission));
        } catch (RpcErrorException e) {
            return new TransactionOutcome.Failed(FailureKinds.of(e));
        } catch (IOException e) {
            return new TransactionOutcome.Failed(FailureKinds.of(e));
        }
    }
}
