package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.http.SlotPool;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.ThrottledCalls;
import io.quorate.node.rpc.Workers;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.node.runtime.core.StrangerPace;
import io.quorate.node.transport.Clocks;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.port.Application.Refusal;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Signs transactions, submits them, and waits until they are final. Waiting blocks no thread; the time and the number of waiting
 * calls are bounded. Thread-safe.
 */
final class TransactionSubmitter {
    /** Time until the expiry of transactions that the node signs. */
    private static final Duration TIME_TO_LIVE = Duration.ofMinutes(5);

    /** Receipts up to this footprint are cheap enough to write for all waiting calls on one thread. */
    private static final long SHORT_RECEIPT_BYTES = 16 << 10;

    private final NodeService node;
    private final Workers workers;
    private final ThrottledCalls longAnswers;
    private final InstantSource clock;
    /** Limits the calls that wait for transactions signed by the node. */
    private final Semaphore ownPermits;
    /** Limits the calls that wait for other transactions. Separate, so that they cannot block the node's own. */
    private final SlotPool clientSlots;

    private final Optional<SubmissionPace> pace;
    private final SecureRandom random = new SecureRandom();

    /** Signs empty transactions. Anybody may ask for one, so it must not use the mempool share of the node's account. */
    private final Signer emptyWriter =
            SignatureSchemes.ed25519().signer(SignatureSchemes.ed25519().generateSeed(random));

    /**
     * Creates a submitter for a node.
     *
     * @param waiting maximum number of calls waiting for the node's own transactions, and the same number for clients'
     */
    TransactionSubmitter(
            NodeService node,
            Workers workers,
            Clocks clocks,
            int waiting,
            ThrottledCalls longAnswers,
            Optional<SubmissionPace> pace) {
        this.node = node;
        this.workers = workers;
        this.longAnswers = longAnswers;
        this.clock = clocks.wall();
        this.ownPermits = new Semaphore(waiting);
        this.clientSlots = new SlotPool(waiting, clocks.nanos());
        this.pace = pace;
    }

    /** The outcome of a wait. */
    sealed interface Ending {
        /** The transaction is final; its receipt says whether it succeeded. */
        record Final(FinalTransaction transaction) implements Ending {}
        /** The mempool refused the transaction. */
        record Refused(Refusal refusal) implements Ending {}
        /** The timeout was reached; the transaction may still become final. */
        record TimeUp() implements Ending {}
        /** Too many calls wait already; the transaction was not submitted. */
        record Overloaded() implements Ending {}
    }
    /** Creates and signs a transaction. */
    Transaction sign(Signer signer, List<byte[]> operations) {
        Transaction.Draft draft = new Transaction.Draft(
                node.genesis().chain(),
                signer.publicKey(),
                new Transaction.Salt(random.nextLong(), random.nextLong()),
                expiry(),
                operations);
        return draft.signed(signer.sign(draft.signingBytes()));
    }

    /** Counts from the later of this clock and the newest block's time, since block times never decrease. */
    private BlockTime expiry() {
        BlockTime now = new BlockTime(Math.max(0, clock.millis()));
        return BlockTime.max(now, node.consensus().head().time()).plus(TIME_TO_LIVE);
    }

    /** Waits for a transaction signed by the node, and adds it to a batch that the caller submits. */
    CompletableFuture<Ending> send(Transaction transaction, TransactionBatch batch, Duration timeout) {
        if (!ownPermits.tryAcquire()) {
            return CompletableFuture.completedFuture(new Ending.Overloaded());
        }
        CompletableFuture<Ending> ending = new CompletableFuture<>();
        // Waits before the transaction is submitted, so that its finality cannot be missed.
        CompletableFuture<Ending> answer = await(ending, transaction.id(), timeout, ownPermits::release);
        var unused = batch.submit(transaction).whenComplete((refusal, fault) -> {
            if (fault != null) {
                ending.completeExceptionally(fault);
            } else {
                refusal.ifPresent(why -> ending.complete(new Ending.Refused(why)));
            }
        });
        // The caller goes on by reading the state, which must not delay the node's other events.
        return answer.whenCompleteAsync((outcome, fault) -> {}, workers::finish);
    }

    /** Submits a new transaction without operations, within the same limits as one that the caller has signed. */
    CompletableFuture<Ending> writeEmpty(Caller caller, Duration timeout) throws RpcException {
        Transaction empty = sign(emptyWriter, List.of());
        admit(caller, empty);
        TransactionBatch batch = new TransactionBatch();
        CompletableFuture<Ending> ending = relay(caller.from(), empty, batch, timeout);
        submit(batch);
        return ending;
    }

    /** @throws RpcException if the caller may not add this transaction to the chain now */
    void admit(Caller caller, Transaction transaction) throws RpcException {
        if (pace.isPresent() && caller.distrust().isPresent()) {
            admitStranger(pace.get(), caller.from(), transaction);
        }
    }

    private void admitStranger(SubmissionPace strangers, Origin from, Transaction transaction) throws RpcException {
        if (node.isDiskLow() && !from.equals(Origin.LOOPBACK)) {
            throw RpcError.of(
                            ErrorCode.OVERLOADED,
                            "this node's disk is nearly full, so it takes no transactions from other machines: use"
                                    + " another node, and tell the operator")
                    .asException();
        }
        ReplicaSnapshot now = node.consensus();
        if (!strangers.admit(
                from,
                StrangerPace.price(transaction),
                now.head().height(),
                now.epoch().set())) {
            throw RpcError.of(
                            ErrorCode.OVERLOADED,
                            "callers from other machines submit more than a node without --rpc-token-file takes:"
                                    + " send it again in some seconds")
                    .asException();
        }
    }

    /** Submits a batch. What follows its admission runs on a thread of the RPC. */
    void submit(TransactionBatch batch) {
        batch.sendTo(node, workers::finish);
    }

    /** Waits for any transaction on behalf of a client. No further thread is woken for a short answer. */
    CompletableFuture<Ending> await(Origin from, TransactionId id, Duration timeout) {
        return await(from, id, timeout, new CompletableFuture<>());
    }

    /**
     * Adds a client's transaction to a batch, and waits for it. The wait begins first, on the caller's thread. So a
     * transaction that is final soon brings its block along, and the one thread that answers all batches reads nothing.
     */
    CompletableFuture<Ending> relay(Origin from, Transaction transaction, TransactionBatch batch, Duration timeout) {
        CompletableFuture<Ending> ending = new CompletableFuture<>();
        CompletableFuture<Ending> waited = timeout.isZero()
                ? CompletableFuture.completedFuture(new Ending.TimeUp())
                : await(from, transaction.id(), timeout, ending);
        return batch.submit(transaction)
                .thenCompose(refusal -> refusal.map(
                                why -> CompletableFuture.<Ending>completedFuture(new Ending.Refused(why)))
                        .orElse(waited))
                .whenComplete((outcome, fault) -> ending.complete(new Ending.TimeUp()));
    }

    private CompletableFuture<Ending> await(
            Origin from, TransactionId id, Duration timeout, CompletableFuture<Ending> ending) {
        Optional<SlotPool.Slot> slot = clientSlots.take(from, () -> ending.complete(new Ending.Overloaded()));
        if (slot.isEmpty()) {
            return CompletableFuture.completedFuture(new Ending.Overloaded());
        }
        slot.get().use(true);
        CompletableFuture<Ending> answer = await(ending, id, timeout, slot.get()::release);
        if (answer.isDone() || from.equals(Origin.LOOPBACK)) {
            return answer;
        }
        return answer.thenCompose(outcome -> outcome instanceof Ending.Final done
                        && done.transaction().receipt().footprint() > SHORT_RECEIPT_BYTES
                ? findInTurn(from, id)
                : CompletableFuture.completedFuture(outcome));
    }

    /**
     * Ends a wait on a worker, at the client's cost. The transaction is read again there, so that a delayed call holds no
     * receipt.
     */
    private CompletableFuture<Ending> findInTurn(Origin from, TransactionId id) {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        CompletableFuture<Ending> ending = turn.thenApply(granted -> granted
                ? node.find(id).<Ending>map(Ending.Final::new).orElseGet(Ending.TimeUp::new)
                : new Ending.Overloaded());
        longAnswers.run(from, () -> turn.complete(true), () -> turn.complete(false));
        return ending;
    }

    /**
     * Waits for the first ending.
     *
     * @param release frees the place of the waiting call
     */
    private CompletableFuture<Ending> await(
            CompletableFuture<Ending> ending, TransactionId id, Duration timeout, Runnable release) {
        CompletableFuture<FinalTransaction> whenFinal;
        try {
            whenFinal = node.whenFinal(id);
        } catch (RuntimeException e) {
            release.run();
            throw e;
        }
        // A transaction that is final already completes the call here, even if the timeout is 0.
        var unused = whenFinal.thenAccept(done -> ending.complete(new Ending.Final(done)));
        return ending.completeOnTimeout(new Ending.TimeUp(), timeout.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((outcome, fault) -> {
                    whenFinal.cancel(false);
                    release.run();
                });
    }
}
