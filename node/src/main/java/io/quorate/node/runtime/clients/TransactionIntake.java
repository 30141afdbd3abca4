package io.quorate.node.runtime.clients;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.scheduling.Inbox;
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

    private static final List<String> NO_ROOM = List.of(
            RejectionCode.MEMPOOL_FULL.name(), RejectionCode.TOO_MANY_PENDING.name(), RejectionCode.OVERLOADED.name());

    private final Verifier verifier;
    private final Inbox inbox;
    private final Executor executor;
    private final Limit full;
    private final TransactionCheck checks;
    private final InstantSource clock;
    private final BooleanSupplier leftBehind;
    private final Predicate<TransactionId> done;
    private final ConcurrentHashMap<TransactionId, Waiting> waiting = new ConcurrentHashMap<>();

    private final QueuedTransactions queued = new QueuedTransactions();

    /** Decides whether the backlog is full for a transaction. */
    public interface Limit {
        /** Refuses it if it would wait too long. The weight {@code queued} comes before it on its way to the mempool. */
        Optional<Rejection> check(Transaction transaction, int queued);
    }

    private record Waiting(CompletableFuture<Optional<Rejection>> result, Group group) {}

    /** Transactions that were submitted together. They are answered together, which wakes a thread only once. */
    private final class Group {
        private final List<Transaction> transactions = new ArrayList<>();
        private final List<Runnable> answers = new ArrayList<>();

        synchronized void answer(Runnable answer) {
            answers.add(answer);
            if (answers.size() == transactions.size()) {
                executor.execute(() -> answers.forEach(Runnable::run));
            }
        }
    }

    /**
     * Creates the intake.
     *
     * @param leftBehind whether the node cannot catch up with its peers
     * @param done whether a transaction is already final
     */
    public TransactionIntake(
            Verifier verifier,
            Inbox inbox,
            Executor executor,
            Limit full,
            TransactionCheck checks,
            InstantSource clock,
            BooleanSupplier leftBehind,
            Predicate<TransactionId> done) {
        this.verifier = verifier;
        this.inbox = inbox;
        this.executor = executor;
        this.full = full;
        this.checks = checks;
        this.clock = clock;
        this.leftBehind = leftBehind;
        this.done = done;
    }

    /** Returns whether the node has refused a transaction because it has no room now, whatever its operations are. */
    public static boolean isForLackOfRoom(Rejection rejection) {
        return NO_ROOM.contains(rejection.code());
    }

    /**
     * Submits a group of transactions, as one input of the replica. The results are in the same order. The calling
     * thread verifies them, so that the time is charged to the client.
     */
    public List<CompletableFuture<Optional<Rejection>>> submit(List<Transaction> transactions) {
        BlockTime now = new BlockTime(clock.millis());
        // Read the store before adding entries, so that a failed read leaves none behind.
        List<Optional<CompletableFuture<Optional<Rejection>>>> early =
                transactions.stream().map(each -> answerUnverified(each, now)).toList();
        Group fresh = new Group();
        List<CompletableFuture<Optional<Rejection>>> answers = new ArrayList<>();
        for (int i = 0; i < transactions.size(); i++) {
            Transaction transaction = transactions.get(i);
            answers.add(early.get(i).orElseGet(() -> admit(transaction, fresh)));
        }
        check(fresh.transactions);
        return answers;
    }

    /** Refuses a transaction for which the backlog is full. This is cheap. */
    public Optional<Rejection> checkBacklog(Transaction transaction) {
        return full.check(transaction, queued.aheadOf(transaction.sender()));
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

    private CompletableFuture<Optional<Rejection>> admit(Transaction transaction, Group fresh) {
        CompletableFuture<Optional<Rejection>> result = new CompletableFuture<>();
        Waiting other = waiting.putIfAbsent(transaction.id(), new Waiting(result, fresh));
        if (other != null) {
            return other.result().copy();
        }
        fresh.transactions.add(transaction);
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
        if (!valid.isEmpty() && !inbox.submit(new Input.Submitted(valid))) {
            valid.forEach(verified -> complete(verified.value().id(), Optional.of(OVERLOADED)));
        }
    }

    @Override
    public void submitted(TransactionId id, Optional<Rejection> rejection) {
        complete(id, rejection);
    }

    private void complete(TransactionId id, Optional<Rejection> rejection) {
        queued.remove(id);
        Waiting one = waiting.remove(id);
        if (one != null) {
            if (rejection.isPresent()) {
                // A refusal does not wait for the others.
                executor.execute(() -> one.result().complete(rejection));
            }
            one.group().answer(() -> one.result().complete(rejection));
        }
    }
}
