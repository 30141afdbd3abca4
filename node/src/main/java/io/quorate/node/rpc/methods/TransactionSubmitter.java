package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.ChainFailures;
import io.quorate.chain.members.Balances;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.RejectedException;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.transport.Clocks;
import io.quorate.network.transport.Origin;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.Workers;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.node.runtime.core.TransactionPrice;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Signs transactions, submits them, and waits until they are final. Waiting blocks no thread; the time and the number
 * of waiting calls are bounded. Thread-safe.
 */
final class TransactionSubmitter {
    /** Time until the expiry of transactions that the node signs. */
    private static final Duration TIME_TO_LIVE = Duration.ofMinutes(5);

    /** Results up to this footprint are cheap enough to serialize for all waiting calls on one thread. */
    private static final long SMALL_RESULT_BYTES = 16 << 10;

    /**
     * The calls that the node signs have a scope of their own, so that others give way to them. No token has its name.
     */
    static final ResourceScope SIGNED_BY_NODE = ResourceScope.client("(signed by the node)");

    private final NodeService node;
    private final Workers workers;

    private final InstantSource clock;
    /** The only limit of the calls that wait for the mempool or for finality. */
    private final Capacity slots;

    private final Rate transactionBytes;
    private final SecureRandom random = new SecureRandom();

    /** The transactions that the node has signed, while a call waits for them. */
    private final Map<TransactionId, Signed> signed = new ConcurrentHashMap<>();

    private record Signed(Transaction transaction, CompletableFuture<Completion> completion) {}

    /**
     * Creates a submitter for a node.
     *
     * @param waiting maximum number of calls that wait for a transaction
     */
    TransactionSubmitter(NodeService node, Workers workers, Clocks clocks, int waiting) {
        this.node = node;
        this.workers = workers;

        this.clock = clocks.wall();
        this.slots = node.limits().capacity(Resource.WAITING_CALLS, Limit.ofCallers(waiting));
        this.transactionBytes = node.limits().rate(Resource.TRANSACTION_BYTES);
    }

    /** The outcome of a wait. */
    sealed interface Completion {
        /** The transaction is final; its result says whether it succeeded. */
        record Final(FinalTransaction transaction) implements Completion {}
        /** The mempool refused the transaction, or the node lags and did not submit it. */
        record Rejected(Rejection rejection) implements Completion {}
        /** The timeout was reached, or the wait gave way to another caller; the transaction may still become final. */
        record TimedOut() implements Completion {}
        /** Too many calls wait already; the transaction was not submitted. */
        record Overloaded() implements Completion {}
    }
    /** Creates and signs a transaction. */
    Transaction sign(Signer signer, List<byte[]> operations) {
        Transaction.Draft draft = new Transaction.Draft(
                node.genesis().chain(),
                signer.publicKey(),
                new Transaction.Salt(random.nextLong(), random.nextLong()),
                now().plus(TIME_TO_LIVE),
                operations);
        return draft.signed(signer.sign(draft.signingBytes()));
    }

    /** The later of this clock and the newest block's time, since block times never decrease. */
    BlockTime now() {
        BlockTime now = new BlockTime(Math.max(0, clock.millis()));
        return BlockTime.max(now, node.consensus().head().time());
    }

    /** Waits for a transaction signed by the node, and adds it to a batch that the caller submits. */
    CompletableFuture<Completion> send(
            ResourceScope from, Transaction transaction, TransactionBatch batch, Duration timeout) {
        Optional<Rejection> lag = LagRefusal.of(node);
        if (lag.isPresent()) {
            return CompletableFuture.completedFuture(new Completion.Rejected(lag.get()));
        }
        CompletableFuture<Completion> completion = new CompletableFuture<>();
        signed.put(transaction.id(), new Signed(transaction, completion));
        var _ = completion.whenComplete((outcome, fault) -> signed.remove(transaction.id()));
        // Waits before the transaction is submitted, so that its finality cannot be missed.
        CompletableFuture<Completion> answer = awaitFinality(completion, node.whenFinal(transaction), timeout);
        CompletableFuture<Optional<Completion>> refusal =
                offer(from, transaction.operations().size(), transaction, batch, completion);
        if (refusal.isDone()) {
            // There is no slot. The caller must learn that nothing was submitted, however short the timeout is.
            return refusal.thenApply(Optional::orElseThrow);
        }
        // The caller goes on by reading the state, which must not delay the node's other events.
        return answer.whenCompleteAsync((outcome, fault) -> {}, workers::finish);
    }

    /**
     * Refuses the transactions that the node has signed with a key that a final block has revoked since. The mempool drops them
     * without an answer, and no later block can have them.
     */
    void refuseThoseOfRevokedKeys() {
        ReadableState state = node.blocks().state();
        for (Signed one : signed.values()) {
            // In this order, because the state may advance between the two questions.
            if (new Members(state).sender(one.transaction().sender()) instanceof Sender.Revoked revoked
                    && !state.hasExecuted(one.transaction())) {
                RejectedException why = ChainFailures.KEY_REVOKED.reject(
                        revoked.address(), revoked.member().getName());
                one.completion()
                        .complete(new Completion.Rejected(
                                new Rejection(why.failure().code(), why.getMessage())));
            }
        }
    }

    /** Submits a new transaction without operations, within the same limits as one that the caller has signed. */
    CompletableFuture<Completion> writeEmpty(Caller caller, Duration timeout) throws RpcException {
        if (!payer(caller).isReserved()) {
            requireHalfOfBudget(
                    "a linearizable read needs a token that may submit: use another node, or another consistency");
        }
        Transaction empty = sign(node.nodeKey(), List.of());
        TransactionBatch batch = new TransactionBatch();
        CompletableFuture<Completion> completion = relay(caller, empty, batch, timeout);
        submit(batch);
        return completion;
    }

    /** @throws RpcException if the caller may not add this transaction to the chain now */
    private void admit(Caller caller, Transaction transaction) throws RpcException {
        if (!transactionBytes.tryCharge(payer(caller), TransactionPrice.of(transaction))) {
            throw RpcError.of(
                            ErrorCode.OVERLOADED,
                            "rate limit exceeded for transactions without a token that may submit: retry in a few seconds")
                    .asException();
        }
    }

    /** A linearizable read writes too. With a token that may only read, it has no more than the public. */
    private static ResourceScope payer(Caller caller) {
        return caller.rights().has(Scope.SUBMIT)
                ? caller.from()
                : Origin.named(caller.from().toString()).publicScope();
    }

    /**
     * Refuses something for which this node's member may have to pay on behalf of others. They must not be able to stop
     * that member's own writes.
     *
     * @param consequence the end of the error's sentence
     */
    void requireHalfOfBudget(String consequence) throws RpcException {
        ReadableState state = node.blocks().state();
        Optional<Payer> member = new Members(state)
                .sender(node.nodeKey().publicKey())
                .active()
                .map(key -> Payer.general(key.member().getName()));
        Balances balances = node.chain().balances(state);
        if (member.isPresent()
                && balances.at(member.get(), now()) < balances.budget().bytes() / 2) {
            throw RpcError.of(
                            ErrorCode.OVERLOADED,
                            "this node's member has spent half of its storage budget, so " + consequence)
                    .asException();
        }
    }

    /** Submits a batch. Refusals are handled on an RPC thread. */
    void submit(TransactionBatch batch) {
        batch.sendTo(node, workers::finish);
    }

    /** Waits for any transaction on behalf of a client. No further thread is woken for a short answer. */
    CompletableFuture<Completion> await(ResourceScope from, TransactionId id, Duration timeout) {
        CompletableFuture<FinalTransaction> whenFinal = node.whenFinal(id);
        CompletableFuture<Completion> completion = new CompletableFuture<>();
        holdSlot(from, 1, completion, new Completion.Overloaded());
        return throttled(from, id, awaitFinality(completion, whenFinal, timeout));
    }

    /**
     * Adds a client's transaction to a batch, and waits for it. The wait begins first, on the caller's thread. A
     * transaction that is finalized soon is then delivered with its block, so the single completion thread does no disk
     * reads. One that is final already is read on this thread, whose time the caller is charged for, and is not
     * submitted.
     *
     * @throws RpcException if the caller may not add this transaction to the chain now
     */
    CompletableFuture<Completion> relay(
            Caller caller, Transaction transaction, TransactionBatch batch, Duration timeout) throws RpcException {
        // Under overload most calls end here, so they get no wait, no timer and no slot, and wake no other thread.
        Optional<Rejection> full = node.checkBacklog(transaction);
        if (full.isPresent()) {
            return CompletableFuture.completedFuture(new Completion.Rejected(full.get()));
        }
        CompletableFuture<FinalTransaction> whenFinal = node.whenFinal(transaction);
        if (whenFinal.isDone()) {
            return whenFinal.thenApply(Completion.Final::new);
        }
        Optional<Rejection> lag = LagRefusal.of(node);
        if (lag.isPresent() && !timeout.isZero()) {
            whenFinal.cancel(false);
            return CompletableFuture.completedFuture(new Completion.Rejected(lag.get()));
        }
        try {
            admit(caller, transaction);
        } catch (RpcException e) {
            whenFinal.cancel(false);
            throw e;
        }
        ResourceScope from = caller.from();
        CompletableFuture<Completion> completion = new CompletableFuture<>();
        if (timeout.isZero()) {
            completion.complete(new Completion.TimedOut());
        }
        CompletableFuture<Completion> waited =
                throttled(from, transaction.id(), awaitFinality(completion, whenFinal, timeout));
        return offer(from, 1, transaction, batch, completion)
                .thenCompose(refusal ->
                        refusal.map(CompletableFuture::completedFuture).orElse(waited));
    }

    /**
     * Adds a transaction to a batch. The node holds it until the mempool answers, even if the call has ended. Until
     * then its slot is therefore neither released nor evicted.
     *
     * @param calls how many calls wait for it, each of which takes a slot
     * @param completion the wait for finality, which a refusal ends
     * @return the refusal; empty if the mempool took the transaction
     */
    private CompletableFuture<Optional<Completion>> offer(
            ResourceScope from,
            int calls,
            Transaction transaction,
            TransactionBatch batch,
            CompletableFuture<Completion> completion) {
        Optional<Lease> slot = slots.reserve(from, calls);
        if (slot.isEmpty()) {
            completion.complete(new Completion.Overloaded());
            return CompletableFuture.completedFuture(Optional.of(new Completion.Overloaded()));
        }
        Lease lease = slot.get();
        return batch.submit(transaction)
                .thenApply(rejection -> rejection.<Completion>map(Completion.Rejected::new))
                .whenComplete((refusal, fault) -> {
                    lease.close();
                    if (fault != null) {
                        completion.completeExceptionally(fault);
                    } else if (refusal.isPresent()) {
                        completion.complete(refusal.get());
                    } else if (!completion.isDone()) {
                        holdSlot(from, calls, completion, new Completion.TimedOut());
                    }
                });
    }

    /** Holds a slot until a wait ends. If there is none, or it is evicted, the wait ends with {@code withoutSlot}. */
    private void holdSlot(
            ResourceScope from, int calls, CompletableFuture<Completion> completion, Completion withoutSlot) {
        Optional<Lease> slot = slots.reserve(from, calls, () -> completion.complete(withoutSlot));
        if (slot.isEmpty()) {
            completion.complete(withoutSlot);
            return;
        }
        Lease lease = slot.get();
        var _ = completion.whenComplete((outcome, fault) -> lease.close());
    }

    /**
     * Passes on the failure of a transaction on a worker, so that the caller pays for signing its operations again. If the caller gets no
     * turn, the outcome is {@link Completion.Overloaded}.
     */
    CompletableFuture<Completion> chargeFailure(ResourceScope from, CompletableFuture<Completion> completion) {
        CompletableFuture<Completion> charged = new CompletableFuture<>();
        var _ = completion.whenComplete((outcome, fault) -> {
            if (fault != null) {
                charged.completeExceptionally(fault);
            } else if (GroupCommit.hasFailed(outcome)) {
                workers.run(from, () -> charged.complete(outcome), () -> charged.complete(new Completion.Overloaded()));
            } else {
                charged.complete(outcome);
            }
        });
        return charged;
    }

    /** Makes a caller pay for a long result that arrives later. */
    private CompletableFuture<Completion> throttled(
            ResourceScope from, TransactionId id, CompletableFuture<Completion> answer) {
        if (answer.isDone()) {
            return answer;
        }
        return answer.thenCompose(outcome -> outcome instanceof Completion.Final done
                        && done.transaction().result().footprint() > SMALL_RESULT_BYTES
                ? findThrottled(from, id)
                : CompletableFuture.completedFuture(outcome));
    }

    /**
     * Ends a wait on a worker, at the client's cost. The transaction is read again there, so that a delayed call holds
     * no result.
     */
    private CompletableFuture<Completion> findThrottled(ResourceScope from, TransactionId id) {
        return onWorker(
                from,
                granted -> CompletableFuture.completedFuture(
                        granted
                                ? node.find(id)
                                        .<Completion>map(Completion.Final::new)
                                        .orElseGet(Completion.TimedOut::new)
                                : new Completion.TimedOut()));
    }

    /** Runs a later step of a call on a worker, at the caller's cost. The step gets false, on any thread, if the caller has no turn. */
    <T> CompletableFuture<T> onWorker(ResourceScope from, Function<Boolean, CompletableFuture<T>> step) {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        CompletableFuture<T> result = turn.thenCompose(step);
        workers.run(from, () -> turn.complete(true), () -> turn.complete(false));
        return result;
    }

    /** Waits for the first outcome. */
    private static CompletableFuture<Completion> awaitFinality(
            CompletableFuture<Completion> completion, CompletableFuture<FinalTransaction> whenFinal, Duration timeout) {
        // A transaction that is final already completes the call here, even if the timeout is 0.
        var _ = whenFinal.thenAccept(done -> completion.complete(new Completion.Final(done)));
        return completion
                .completeOnTimeout(new Completion.TimedOut(), timeout.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((outcome, fault) -> whenFinal.cancel(false));
    }
}
