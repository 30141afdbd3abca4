package io.quorate.node.rpc.methods;

import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Collects transactions and submits them together, so that they get into one block if they fit. Not thread-safe. */
final class TransactionBatch {
    private final List<Transaction> transactions = new ArrayList<>();
    private final List<CompletableFuture<Optional<Rejection>>> answers = new ArrayList<>();

    /** Completes with the reason if the transaction was refused. Fails only on internal errors. */
    CompletableFuture<Optional<Rejection>> submit(Transaction transaction) {
        CompletableFuture<Optional<Rejection>> answer = new CompletableFuture<>();
        transactions.add(transaction);
        answers.add(answer);
        return answer;
    }

    /**
     * Submits the collected transactions. Never throws: exceptions complete the affected futures.
     *
     * @param executor completes all futures in one task, unless all transactions were accepted: then the calls only
     *     go on waiting or give a short answer, which is not worth waking a thread
     */
    void sendTo(NodeService node, Executor executor) {
        if (transactions.isEmpty()) {
            return;
        }
        try {
            List<CompletableFuture<Optional<Rejection>>> submitted = node.submit(List.copyOf(transactions));
            var _ = CompletableFuture.allOf(submitted.toArray(CompletableFuture<?>[]::new))
                    .whenComplete((all, fault) -> {
                        if (fault == null
                                && submitted.stream()
                                        .allMatch(each -> each.join().isEmpty())) {
                            answer(submitted);
                        } else {
                            executor.execute(() -> answer(submitted));
                        }
                    });
        } catch (RuntimeException | Error fault) {
            answers.forEach(answer -> answer.completeExceptionally(fault));
        }
    }

    private void answer(List<CompletableFuture<Optional<Rejection>>> submitted) {
        for (int i = 0; i < submitted.size(); i++) {
            CompletableFuture<Optional<Rejection>> answer = answers.get(i);
            var _ = submitted
                    .get(i)
                    .handle((rejection, fault) ->
                            fault == null ? answer.complete(rejection) : answer.completeExceptionally(fault));
        }
    }
}
