package io.quorate.cli.bench;

import io.quorate.cli.bench.HttpPool.Reply;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Sends transactions over HTTP: one request submits a batch with {@code tx.submit} and waits for finality. The node
 * answers when the whole batch has ended, so a transaction that was refused at once is reported only then.
 */
final class RpcLink implements NodeLink {
    /** A node's default limit of calls in one batch. */
    static final int MAX_CALLS = 100;

    /** Slightly less than a node's default limit for a request body, one megabyte. */
    private static final int MAX_BODY_CHARACTERS = 900_000;

    private static final int CALL_CHARACTERS = 160;

    /** Additional time for the response, beyond the node's own wait for finality. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final HttpPool httpPool;
    private final Duration timeout;
    private final int batchLimit;

    /**
     * Creates a link. Sends nothing yet.
     *
     * @param timeout maximum time for a transaction to become final
     * @param transactionBytes size of the largest transaction
     */
    RpcLink(HttpPool httpPool, Duration timeout, int transactionBytes) {
        this.httpPool = httpPool;
        this.timeout = timeout;
        this.batchLimit =
                Math.max(1, Math.min(MAX_CALLS, MAX_BODY_CHARACTERS / (2 * transactionBytes + CALL_CHARACTERS)));
    }

    @Override
    public int batchLimit() {
        return batchLimit;
    }

    @Override
    public boolean free() {
        return httpPool.free();
    }

    @Override
    public void send(List<SignedTransaction> batch, OutcomeListener listener) {
        Calls calls = new Calls(characters(batch));
        batch.forEach(signedTransaction -> calls.submit(signedTransaction, timeout.toMillis()));
        httpPool.post(calls.body(), timeout.plus(GRACE).toNanos(), reply -> {
            List<TransactionOutcome> outcomes = outcomes(reply, batch.size());
            for (int index = 0; index < outcomes.size(); index++) {
                listener.ended(index, outcomes.get(index));
            }
        });
    }

    private static List<TransactionOutcome> outcomes(Reply reply, int calls) {
        return reply instanceof Reply.Body body
                ? BatchAnswers.read(body.bytes(), calls).stream()
                        .map(BatchAnswers::outcome)
                        .toList()
                : Collections.nCopies(calls, lost(reply));
    }

    private static TransactionOutcome lost(Reply reply) {
        return new TransactionOutcome.Failed(reply instanceof Reply.Lost lost ? lost.kind() : FailureKinds.MALFORMED);
    }

    private static int characters(List<SignedTransaction> batch) {
        return batch.stream()
                .mapToInt(signedTransaction -> signedTransaction.transaction().length() + 2 * CALL_CHARACTERS)
                .sum();
    }
}
