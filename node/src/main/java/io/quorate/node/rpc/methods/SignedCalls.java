package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.ChainFailures;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.Progress;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.JsonRpc;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.GroupCommit.Place;
import io.quorate.node.rpc.methods.GroupCommit.Sent;
import io.quorate.node.rpc.methods.GroupCommit.Submitted;
import io.quorate.node.rpc.methods.TransactionSeries.Part;
import io.quorate.node.rpc.methods.TransactionSubmitter.Completion;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.mempool.BacklogLimit;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.StringNode;

/**
 * Sends operations that the node signs, and answers when they are final (rpc.md). The
 * operations of one call are admitted by the {@link CircuitBreaker} and submitted together.
 */
public final class SignedCalls {
    public static final String OPEN_CIRCUIT = "circuit breaker open: recent calls were not finalized. Retry in 30 s";

    /** Refusals caused by the client. All others count as failures of the node. */
    private static final Set<String> CLIENT_FAULTS = Set.of(
            ChainFailures.KEY_REVOKED.code(),
            RejectionCode.ALREADY_EXECUTED.name(),
            RejectionCode.TOO_MANY_PENDING.name(),
            RejectionCode.TOO_LONG.name(),
            RejectionCode.BUDGET_EXHAUSTED.name());

    private final NodeService node;
    private final TransactionSubmitter submitter;
    private final TransactionLookup lookup;
    private final Duration leastTimeout;
    private final LongSupplier nanos;
    private final CircuitBreaker breaker;
    private final GroupCommit groups;

    SignedCalls(
            NodeService node,
            TransactionSubmitter submitter,
            TransactionLookup lookup,
            Duration leastTimeout,
            LongSupplier nanos,
            Executor completions) {
        this.node = node;
        this.submitter = submitter;
        this.lookup = lookup;
        this.leastTimeout = leastTimeout;
        this.nanos = nanos;
        this.breaker = new CircuitBreaker(nanos);
        this.groups = new GroupCommit(
                timeout -> new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, timeout.toNanos(), TimeUnit.NANOSECONDS),
                completions);
    }

    /** An operation that is checked and can be signed, or the reason why it cannot. */
    public sealed interface Prepared {}

    /**
     * An operation with the key that signs it.
     *
     * @param limit is asked once, just before the operation is sent; if it returns an error, nothing is sent
     */
    public record Ready(Supplier<Optional<RpcError>> limit, Signer signer, Operation operation) implements Prepared {}
    /** The outcome of an operation. */
    public sealed interface Outcome {}
    /** The operation succeeded in a final block. */
    public record Executed(Bytes result, Height height, TransactionId id) implements Outcome {}
    /** The operation was not sent, failed, or is not final in time. */
    public record Failed(RpcError error) implements Prepared, Outcome {}
    /** The operation was not sent, because the circuit is open. */
    public record CircuitOpen() implements Outcome {}

    /**
     * Sends an operation with any key, even while the circuit is open, and answers with a record made of its result.
     */
    public <T> CompletableFuture<RpcAnswer<T>> send(
            Caller caller, Signer signer, Operation operation, Function<Executed, T> result) {
        return send(caller, List.of(new Ready(Optional::empty, signer, operation)), Optional.of(breaker.always()))
                .thenApply(all -> answer(all.getFirst(), result));
    }

    /**
     * Like {@link #send(Caller, Signer, Operation, Function)}, for an operation that may revoke the key of an instance. The calls
     * that wait for a transaction of that key then fail at once, and not at their timeout.
     */
    <T> CompletableFuture<RpcAnswer<T>> sendRevoking(
            Caller caller, Signer signer, Operation operation, Function<Executed, T> result) {
        return send(caller, signer, operation, result)
                .whenComplete((answer, fault) -> submitter.refuseThoseOfRevokedKeys());
    }

    /**
     * Sends a write with the key that {@link CallerSigners} chose. Nothing limits the rate of a token for writes, so
     * its calls wait in its own share of the slots and bypass the circuit breaker. Otherwise one busy service could
     * keep out all votes, and the revocation of its own instance.
     *
     * @param shares whether the operation may share a transaction with concurrent ones. Pass false if it is likely to
     *     fail, since the others then have to be sent again
     */
    public <T> CompletableFuture<RpcAnswer<T>> send(
            Caller caller, Signer signer, Operation operation, boolean shares, Function<Executed, T> result) {
        String key = scopeOfWrites(caller) + " " + signer.publicKey().address().toHex();
        return answer(
                caller, groups.add(key, signing(caller, signer), operation.encode(), shares, timeout(caller)), result);
    }

    /**
     * Sends writes so that they take effect in their order, in as many transactions as they need. It stops before the first that
     * fails, and once half of the caller's timeout has passed.
     *
     * @param signer the key that {@link CallerSigners} chose
     * @param shares whether a transaction may have several of them
     * @param mayGoOn whether a further transaction may follow all these results
     * @param result gets the outcomes of the first operations, at least one. The next ones may still take effect, if their transaction
     *     has timed out
     */
    public <T> CompletableFuture<RpcAnswer<T>> sendInOrder(
            Caller caller,
            Signer signer,
            List<Operation> operations,
            boolean shares,
            Predicate<List<Executed>> mayGoOn,
            Function<List<Executed>, T> result) {
        TransactionSeries.Wave one = (remaining, left) -> List.of(sendUpToFailure(
                caller, signer, shares ? GroupCommit.fitting(remaining) : remaining.subList(0, 1), left));
        return sendWaves(caller, operations, one, mayGoOn, result);
    }

    /** If an operation after the first fails, those before it are sent again without it. */
    private CompletableFuture<Part> sendUpToFailure(
            Caller caller, Signer signer, List<byte[]> operations, Duration left) {
        return signing(caller, signer).send(operations, left).whenEnded().thenCompose(sent -> {
            int failed = GroupCommit.failedOperation(sent.completion()).orElse(0);
            return failed > 0
                    ? sendUpToFailure(caller, signer, operations.subList(0, failed), left)
                            .thenApply(part -> new Part(part.outcomes(), false))
                    : CompletableFuture.completedFuture(part(caller, sent));
        });
    }

    private Part part(Caller caller, Sent sent) {
        Outcome first = outcome(caller, sent, 0);
        return first instanceof Executed
                ? new Part(
                        IntStream.range(0, sent.transaction().operations().size())
                                .mapToObj(index -> outcome(caller, sent, index))
                                .toList(),
                        true)
                : new Part(List.of(first), false);
    }

    /**
     * Like {@link #sendInOrder}, for the operations of one series (ledger.md, Series). The chain keeps their order, so as many transactions are
     * under way as the backlog has room for. The call does not wait for those after a failure, which may still take effect.
     */
    public <T> CompletableFuture<RpcAnswer<T>> sendAtOnce(
            Caller caller,
            Signer signer,
            List<Operation> operations,
            Predicate<List<Executed>> mayGoOn,
            Function<List<Executed>, T> result) {
        return sendWaves(
                caller,
                operations,
                (remaining, left) -> sendWhatFits(caller, signer, remaining, left),
                mayGoOn,
                result);
    }

    private List<CompletableFuture<Part>> sendWhatFits(
            Caller caller, Signer signer, List<byte[]> operations, Duration timeout) {
        TransactionBatch batch = new TransactionBatch();
        List<CompletableFuture<Part>> outcomes = new ArrayList<>();
        for (int count = 1; outcomes.size() < count; ) {
            Submitted sent =
                    add(scopeOfWrites(caller), signer, List.of(operations.get(outcomes.size())), batch, timeout);
            if (outcomes.isEmpty()) {
                count = Math.clamp(node.roomFor(sent.transaction()), 1, operations.size());
            }
            outcomes.add(sent.whenEnded().thenApply(done -> part(caller, done)));
        }
        submitter.submit(batch);
        return outcomes;
    }

    private <T> CompletableFuture<RpcAnswer<T>> sendWaves(
            Caller caller,
            List<Operation> operations,
            TransactionSeries.Wave wave,
            Predicate<List<Executed>> mayGoOn,
            Function<List<Executed>, T> result) {
        return new TransactionSeries(
                        wave, step -> submitter.onWorker(caller.from(), step), mayGoOn, nanos, timeout(caller))
                .send(operations)
                .thenApply(all -> answer(
                        all.getLast(),
                        last -> result.apply(
                                all.stream().map(Executed.class::cast).toList())));
    }

    static ResourceScope scopeOfWrites(Caller caller) {
        return caller.rights().has(Scope.ADMIN) ? TransactionSubmitter.SIGNED_BY_NODE : caller.from();
    }

    private GroupCommit.Signing signing(Caller caller, Signer signer) {
        boolean admin = caller.rights().has(Scope.ADMIN);
        ResourceScope from = scopeOfWrites(caller);
        return (operations, timeout) -> {
            Submitted sent = submit(from, signer, operations, timeout);
            CompletableFuture<Completion> completion = sent.completion();
            if (admin) {
                CircuitBreaker.Attempt attempt = breaker.always();
                completion = completion.whenComplete((done, fault) -> report(attempt, List.of(sent.whenEnded())));
            }
            return new Submitted(
                    sent.transaction(), operations.size() > 1 ? submitter.chargeFailure(from, completion) : completion);
        };
    }

    private Duration timeout(Caller caller) {
        return caller.finalityTimeout(leastTimeout);
    }

    /**
     * Like {@link #send(Caller, Signer, Operation, Function)}, for an operation that only its module can check. The circuit
     * breaker does not see it, or a few malformed calls would open the circuit.
     *
     * @param from whose share of the waiting slots it takes
     */
    <T> CompletableFuture<RpcAnswer<T>> sendUnchecked(
            Caller caller, ResourceScope from, Signer signer, Operation operation, Function<Executed, T> result) {
        return answer(
                caller,
                submit(from, signer, List.of(operation.encode()), timeout(caller))
                        .whenEnded()
                        .thenApply(sent -> new Place(sent, 0)),
                result);
    }

    private Submitted submit(ResourceScope from, Signer signer, List<byte[]> operations, Duration timeout) {
        TransactionBatch batch = new TransactionBatch();
        Submitted sent = add(from, signer, operations, batch, timeout);
        submitter.submit(batch);
        return sent;
    }

    private <T> CompletableFuture<RpcAnswer<T>> answer(
            Caller caller, CompletableFuture<Place> place, Function<Executed, T> result) {
        return outcome(caller, place).thenApply(done -> answer(done, result));
    }

    /**
     * Tries an operation on a state, and discards its changes.
     *
     * @throws RpcException with the code of its failure, if it would fail
     */
    public void requireSuccess(ReadableState state, Signer signer, Operation operation) throws RpcException {
        Optional<Rejection> failure = node.chain()
                .tryTransaction(state, submitter.now(), submitter.sign(signer, List.of(operation.encode())));
        if (failure.isPresent()) {
            throw RpcError.of(ErrorCode.TRANSACTION_REFUSED, failure.get().message())
                    .with("code", failure.get().code())
                    .asException();
        }
    }

    /** The time at which {@link #requireSuccess} tries an operation. */
    public BlockTime now() {
        return submitter.now();
    }

    /** Sends an instance's operation, and answers with a record made of its result. */
    public <T> CompletableFuture<RpcAnswer<T>> send(Caller caller, Ready operation, Function<Executed, T> result) {
        return send(caller, List.of(operation)).thenApply(all -> answer(all.getFirst(), result));
    }

    /** Sends the instances' operations of one call, and waits until each has its outcome. The timeout starts now. */
    public CompletableFuture<List<Outcome>> send(Caller caller, List<? extends Prepared> operations) {
        boolean any = operations.stream().anyMatch(Ready.class::isInstance);
        return send(caller, operations, any ? breaker.admit() : Optional.empty());
    }

    /** @param attempt the circuit breaker's view of the whole call; empty if the circuit is open */
    private CompletableFuture<List<Outcome>> send(
            Caller caller, List<? extends Prepared> operations, Optional<CircuitBreaker.Attempt> attempt) {
        TransactionBatch batch = new TransactionBatch();
        List<CompletableFuture<Sent>> transactions = new ArrayList<>();
        List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
        for (Prepared operation : operations) {
            Optional<Outcome> refusal = refusal(operation, attempt.isPresent());
            if (refusal.isPresent()) {
                outcomes.add(CompletableFuture.completedFuture(refusal.get()));
                continue;
            }
            CompletableFuture<Sent> sent = start((Ready) operation, batch, timeout(caller));
            transactions.add(sent);
            outcomes.add(outcome(caller, sent.thenApply(done -> new Place(done, 0))));
        }
        submitter.submit(batch);
        return CompletableFuture.allOf(outcomes.toArray(new CompletableFuture<?>[0]))
                .thenApply(done -> {
                    attempt.ifPresent(admitted -> report(admitted, transactions));
                    return outcomes.stream().map(CompletableFuture::join).toList();
                });
    }

    /** Why an operation is not sent; empty if it is. */
    private Optional<Outcome> refusal(Prepared operation, boolean admitted) {
        if (operation instanceof Failed failed) {
            return Optional.of(failed);
        }
        if (!admitted) {
            // rpc.md: answered at once, and not counted in the instance's rate
            return Optional.of(new CircuitOpen());
        }
        Optional<Rejection> lag = LagRefusal.of(node);
        if (lag.isPresent()) {
            // Clients repeat such a call, which must not use up the instance's rate.
            return Optional.of(new Failed(TransactionMethods.refused(lag.get())));
        }
        return ((Ready) operation).limit().get().map(Failed::new);
    }

    private Submitted add(
            ResourceScope from, Signer signer, List<byte[]> operations, TransactionBatch batch, Duration timeout) {
        Transaction transaction = submitter.sign(signer, operations);
        return new Submitted(transaction, submitter.send(from, transaction, batch, timeout));
    }

    private CompletableFuture<Sent> start(Ready ready, TransactionBatch batch, Duration timeout) {
        try {
            return add(
                            TransactionSubmitter.SIGNED_BY_NODE,
                            ready.signer(),
                            List.of(ready.operation().encode()),
                            batch,
                            timeout)
                    .whenEnded();
        } catch (RuntimeException | Error e) {
            // Errors are caught too: if a probe never ended, the circuit breaker would stay open forever.
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A call counts as failed if the node failed with all operations that it sent. */
    private static void report(CircuitBreaker.Attempt attempt, List<CompletableFuture<Sent>> transactions) {
        if (transactions.stream().allMatch(SignedCalls::isTurnedAway)) {
            // Nothing was sent. An open circuit would refuse calls for long after the node has caught up, or the load
            // has ended.
            attempt.notMade();
        } else if (transactions.stream().allMatch(SignedCalls::isNodeFault)) {
            attempt.failed();
        } else {
            attempt.succeeded();
        }
    }

    private static boolean isTurnedAway(CompletableFuture<Sent> sent) {
        if (sent.isCompletedExceptionally()) {
            return false;
        }
        return sent.join().completion() instanceof Completion.Rejected refused
                ? LagRefusal.is(refused.rejection()) || refused.rejection().equals(BacklogLimit.FULL)
                : sent.join().completion() instanceof Completion.Overloaded;
    }

    private static boolean isNodeFault(CompletableFuture<Sent> sent) {
        if (sent.isCompletedExceptionally()) {
            return true;
        }
        return sent.join().completion() instanceof Completion.Rejected refused
                ? !CLIENT_FAULTS.contains(refused.rejection().code())
                : !(sent.join().completion() instanceof Completion.Final);
    }

    private CompletableFuture<Outcome> outcome(Caller caller, CompletableFuture<Place> place) {
        return place.thenApply(found -> outcome(caller, found.sent(), found.index()))
                .exceptionally(fault -> new Failed(JsonRpc.internal(fault)));
    }

    private Outcome outcome(Caller caller, Sent sent, int index) {
        Transaction transaction = sent.transaction();
        Completion completion = sent.completion();
        TransactionId id = transaction.id();
        if (completion instanceof Completion.Rejected refused) {
            return new Failed(TransactionMethods.refused(refused.rejection(), id));
        }
        if (completion instanceof Completion.TimedOut) {
            lookup.remember(id, transaction.expiry());
            RpcError error = TransactionMethods.timedOut(id, timeout(caller), node.whyLeftOut(id))
                    .with("expiryMillis", transaction.expiry().millis());
            return new Failed(transaction.operations().size() == 1 ? error : error.with("operation", index));
        }
        if (!(completion instanceof Completion.Final done)) {
            return new Failed(TransactionMethods.overloaded());
        }
        Height height = done.transaction().height();
        if (done.transaction().result() instanceof TransactionResult.Failed failed) {
            return new Failed(RpcError.of(
                            ErrorCode.TRANSACTION_FAILED, node.chain().schemas().message(failed))
                    .with("code", failed.code())
                    .with("txId", id.toString())
                    .with("height", height.number()));
        }
        TransactionResult.Ok ok = (TransactionResult.Ok) done.transaction().result();
        return new Executed(Bytes.of(ok.results().get(index)), height, id);
    }

    /** The answer of a call with one operation. */
    public static <T> RpcAnswer<T> answer(Outcome outcome, Function<Executed, T> result) {
        if (outcome instanceof Executed done) {
            return new RpcAnswer.Result<>(
                    result.apply(done),
                    Map.of(
                            "txId",
                            StringNode.valueOf(done.id().toString()),
                            "height",
                            LongNode.valueOf(done.height().number()),
                            "final",
                            BooleanNode.TRUE));
        }
        return new RpcAnswer.Failure<>(
                outcome instanceof Failed failed ? failed.error() : RpcError.of(ErrorCode.OVERLOADED, OPEN_CIRCUIT));
    }

    /** Refuses a call that relies on the newest state, unless this node has it as far as it can tell. Clients then try their next node. */
    public void requireCurrent() throws RpcException {
        requireRunning(node);
        Optional<Rejection> refusal = LagRefusal.of(node).or(() -> LagRefusal.ofOldState(node));
        if (refusal.isPresent()) {
            throw TransactionMethods.refused(refusal.get()).asException();
        }
    }

    /** Refuses a call that would send a transaction from {@code quorate inspect}. */
    public static void requireRunning(NodeService node) throws RpcException {
        if (node.progress() == Progress.STOPPED) {
            throw refused(NodeSigning.STOPPED.name(), "this node " + NodeSigning.STOPPED.text());
        }
    }

    /** The error for a transaction that the node does not send. The code is for programs. */
    public static RpcException refused(String code, String message) {
        return RpcError.of(ErrorCode.TRANSACTION_REFUSED, message)
                .with("code", code)
                .asException();
    }
}
