package io.quorate.node.runtime.clients;

import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts clients' transactions: verifies them, passes them to the replica and returns the results. While the backlog
 * is full it refuses them without verification, which would take processing time from consensus. It also
 * checks the expiry and the sender's right before the signature, and the operations after it. A client holds a
 * lease of {@code Resource.WAITING_CALLS} for each transaction that waits here, which limits their number.
 */
public final class TransactionIntake implements Observer {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionIntake.class);
    private static final Rejection OVERLOADED =
            new Rejection(RejectionCode.OVERLOADED, "the node is overloaded: retry shortly");

    private static final Rejection VERIFICATION_FAILED = new Rejection(
            RejectionCode.VERIFICATION_ERROR,
            "internal error while verifying the transaction (see the node's log): try another node");

    private static final Rejection LEFT_BEHIND = new Rejection(
            RejectionCode.LEFT_BEHIND,
            "this node is left behind, and would not see the transaction become final: use another node; "
                    + "quorate diagnose says how to fix this one");

    private final Verifier verifier;
    private final ClientBatches batches;
    private final Executor executor;
    private final Limit full;
    private final TransactionCheck checks;
    private final InstantSource clock;
    private final BooleanSupplier leftBehind;
    private final Predicate<TransactionId> done;
    private final ConcurrentHashMap<TransactionId, CompletableFuture<Optional<Rejection>>> waiting =
            new ConcurrentHashMap<>();

    private final QueuedTransactions queued = new QueuedTransactions();

    /** The answers that the next task of the executor gives. Guarded by itself. */
    private final List<Runnable> answers = new ArrayList<>();

    /** Decides whether the backlog is full for a transaction. */
    public interface Limit {
        /** Refuses it if it would wait too long. The weight {@code queued} comes before it on its way to the mempool. */
        Optional<Rejection> check(Transaction transaction, int queued);
    }

    /**
     * Creates the intake.
     *
     * @param leftBehind whether the node cannot catch up with its peers
     * @param done whether a transaction is already final
     */
    public TransactionIntake(
            Verifier verifier,
            ClientBatches batches,
            Executor executor,
            Limit full,
            TransactionCheck checks,
            InstantSource clock,
            BooleanSupplier leftBehind,
            Predicate<TransactionId> done) {
        this.verifier = verifier;
        this.batches = batches;
        this.executor = executor;
        this.full = full;
        this.checks = checks;
        this.clock = clock;
        this.leftBehind = leftBehind;
        this.done = done;
    }

    /**
     * Submits a group of transactions, which reach the replica together. The results are in the same order. The calling
     * thread verifies them, so that the time is charged to the client.
     */
    public List<CompletableFuture<Optional<Rejection>>> submit(List<Transaction> transactions) {
        BlockTime now = new BlockTime(clock.millis());
        // Read the store before adding entries, so that a failed read leaves none behind.
        List<Optional<CompletableFuture<Optional<Rejection>>>> early = new ArrayList<>(transactions.size());
        for (Transaction transaction : transactions) {
            early.add(answerUnverified(transaction, now));
        }
        List<Transaction> fresh = new ArrayList<>(transactions.size());
        List<CompletableFuture<Optional<Rejection>>> results = new ArrayList<>(transactions.size());
        for (int i = 0; i < transactions.size(); i++) {
            Optional<CompletableFuture<Optional<Rejection>>> answer = early.get(i);
            results.add(answer.isPresent() ? answer.get() : admit(transactions.get(i), fresh));
        }
        check(fresh);
        return results;
    }

    /** Refuses a transaction for which the backlog is full. This is cheap. */
    public Optional<Rejection> checkBacklog(Transaction transaction) {
        return full.check(transaction, queuedBefore(transaction));
    }

    /** The weight that comes before a transaction on its way to the mempool. */
    public int queuedBefore(Transaction transaction) {
        return queued.aheadOf(transaction.sender());
    }

    /** The answer to a transaction that is not worth a signature check; empty if it is. */
    private Optional<CompletableFuture<Optional<Rejection>>> answerUnverified(Transaction transaction, BlockTime now) {
        Optional<Rejection> rejection = leftBehind.getAsBoolean()
                ? Optional.of(LEFT_BEHIND)
                : checks.checkInclusion(transaction, now).or(() -> checkBacklog(transaction));
        // A transaction that is final already has been rejected above, but its client must learn that it has succeeded.
        return rejection.map(
                why -> CompletableFuture.completedFuture(done.test(transaction.id()) ? Optional.empty() : rejection));
    }

    private CompletableFuture<Optional<Rejection>> admit(Transaction transaction, List<Transaction> fresh) {
        CompletableFuture<Optional<Rejection>> result = new CompletableFuture<>();
        CompletableFuture<Optional<Rejection>> other = waiting.putIfAbsent(transaction.id(), result);
        if (other != null) {
            return other.copy();
        }
        fresh.add(transaction);
        return result.copy();
    }

    private void check(List<Transaction> transactions) {
        try {
            offer(transactions);
        } catch (RuntimeException e) {
            LOG.error("internal error while verifying clients' transactions", e);
            transactions.forEach(transaction -> complete(transaction.id(), Optional.of(VERIFICATION_FAILED)));
        }
    }

    private void offer(List<Transaction> transactions) {
        List<Verified<Transaction>> valid = new ArrayList<>();
        for (Transaction transaction : transactions) {
            VerificationResult<Transaction> verdict = verifier.transaction(transaction);
            if (verdict instanceof VerificationResult.Accepted<Transaction> accepted) {
                Optional<Rejection> rejection = checks.checkAdmission(transaction);
                if (rejection.isPresent()) {
                    complete(transaction.id(), rejection);
                } else {
                    valid.add(accepted.verified());
                }
            } else if (verdict instanceof VerificationResult.Invalid<Transaction> rejected) {
                complete(transaction.id(), Optional.of(new Rejection(rejected.peerFault(), rejected.reason())));
            }
        }
        valid.forEach(verified -> queued.add(verified.value()));
        if (!valid.isEmpty()) {
            batches.add(valid, () -> valid.forEach(each -> complete(each.value().id(), Optional.of(OVERLOADED))));
        }
    }

    @Override
    public void submitted(TransactionId id, Optional<Rejection> rejection) {
        complete(id, rejection);
    }

    private void complete(TransactionId id, Optional<Rejection> rejection) {
        queued.remove(id);
        CompletableFuture<Optional<Rejection>> result = waiting.remove(id);
        if (result == null) {
            return;
        }
        boolean isFirst;
        synchronized (answers) {
            isFirst = answers.isEmpty();
            answers.add(() -> result.complete(rejection));
        }
        if (isFirst) {
            executor.execute(this::answerAll);
        }
    }

    private void answerAll() {
        List<Runnable> all;
        synchronized (answers) {
            all = List.copyOf(answers);
            answers.clear();
        }
        all.forEach(Runnable::run);
    }
}
