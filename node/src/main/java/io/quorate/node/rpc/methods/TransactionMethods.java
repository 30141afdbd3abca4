package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.TransactionAnswers.ReceiptView;
import io.quorate.api.rpc.TransactionAnswers.Report;
import io.quorate.api.rpc.TransactionStatus;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.TransactionLookup.Finding;
import io.quorate.node.rpc.methods.TransactionSubmitter.Completion;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.StringNode;

/** The methods {@code tx.*}: submit transactions signed by clients, and query the status of any transaction. */
final class TransactionMethods {
    /** Maximum time that a call waits for a transaction to become final. */
    private static final long MAX_WAIT_MILLIS = 60_000;

    private static final String ID = "the transaction's id";
    private static final String EXPIRY = "the transaction's expiry; without it, the status may be UNKNOWN";

    /** The mempool also returns these codes for a transaction that has already executed. */
    private static final Set<String> MAYBE_EXECUTED =
            Set.of(RejectionCode.ALREADY_EXECUTED.name(), RejectionCode.EXPIRED.name());

    private final NodeService node;
    private final TransactionSubmitter submitter;

    private final Duration timeout;
    private final List<TransactionGate> gates;
    private final StateReads reads;
    private final TransactionLookup lookup;

    TransactionMethods(
            NodeService node,
            TransactionSubmitter submitter,
            Duration timeout,
            List<TransactionGate> gates,
            StateReads reads,
            TransactionLookup lookup) {
        this.node = node;
        this.submitter = submitter;

        this.timeout = timeout;
        this.gates = gates;
        this.reads = reads;
        this.lookup = lookup;
    }

    @RpcFunction(
            value = "tx.submit",
            errors = {ErrorCode.TRANSACTION_REFUSED, ErrorCode.NOT_FOUND, ErrorCode.TOO_EARLY, ErrorCode.STALE},
            scope = Scope.SUBMIT,
            idempotent = true)
    @Doc("Submits a signed transaction, and returns its status. Idempotent.")
    CompletableFuture<RpcAnswer<Report>> submit(
            @Doc("the whole transaction's bytes, signature included") Bytes transaction,
            @Doc("how long to wait until it is final, at most " + MAX_WAIT_MILLIS)
                    @Values(min = 0, max = MAX_WAIT_MILLIS, fallback = "0")
                    long waitMillis,
            Arguments call)
            throws RpcException {
        Transaction signed;
        try {
            signed = Transaction.fromBytes(transaction.toBytes());
        } catch (IllegalArgumentException e) {
            throw Arguments.invalid("transaction", "is malformed: " + e.getMessage());
        }
        for (TransactionGate gate : gates) {
            gate.check(signed);
        }
        Caller caller = call.caller();
        // All transactions of one body are submitted, and sent to peers, together.
        TransactionBatch batch = call.batch().shared(TransactionBatch.class, TransactionBatch::new, submitter::submit);
        TransactionId id = signed.id();
        BlockTime expiry = signed.expiry();
        return submitter
                .relay(caller, signed, batch, Duration.ofMillis(waitMillis))
                .thenCompose(completion -> submitted(id, expiry, completion, caller));
    }

    private CompletableFuture<RpcAnswer<Report>> submitted(
            TransactionId id, BlockTime expiry, Completion completion, Caller caller) {
        if (completion instanceof Completion.Final done) {
            return answer(reportOf(id, done.transaction()));
        }
        if (completion instanceof Completion.Rejected refused
                && !MAYBE_EXECUTED.contains(refused.rejection().code())) {
            return CompletableFuture.completedFuture(new RpcAnswer.Failure<>(refused(refused.rejection(), id)));
        }
        if (completion instanceof Completion.Overloaded) {
            return CompletableFuture.completedFuture(new RpcAnswer.Failure<>(overloaded()));
        }
        lookup.remember(id, expiry);
        return completion instanceof Completion.Rejected
                        || node.consensus().head().time().isAfter(expiry)
                ? reads.queue(ReadOptions.DEFAULT, caller, report(id, Optional.of(expiry)))
                        .thenApply(read -> naming(id, read))
                : answer(reportOf(id, TransactionLookup.pending(expiry), Optional.empty()));
    }

    /** Without the id, a client would conclude from the error of a read that the node has sent nothing. */
    private static RpcAnswer<Report> naming(TransactionId id, RpcAnswer<Report> read) {
        return read instanceof RpcAnswer.Failure<Report> failure
                ? new RpcAnswer.Failure<>(failure.error().with("txId", id.toString()))
                : read;
    }

    @RpcFunction(value = "tx.wait", errors = ErrorCode.STALE, scope = Scope.READ)
    @Doc("Like tx.get, but if the transaction may still execute, waits for its execution or the timeout.")
    CompletableFuture<RpcAnswer<Report>> await(
            @Doc(ID) TransactionId id,
            @Doc("how long to wait, at most " + MAX_WAIT_MILLIS)
                    @Values(min = 0, max = MAX_WAIT_MILLIS, fallback = "5000")
                    Optional<Long> timeoutMillis,
            @Doc(EXPIRY) @Values(min = 0) Optional<BlockTime> expiryMillis,
            ReadOptions options,
            Arguments call) {
        Duration limit = timeoutMillis.map(Duration::ofMillis).orElse(timeout);
        Optional<BlockTime> expiry = lookup.expiry(id).or(() -> expiryMillis);
        Caller caller = call.caller();
        return get(id, expiry, options, call).thenCompose(first -> {
            // The transaction may have reached the mempool since its expiry was looked up.
            Set<TransactionStatus> open = expiry.isPresent()
                    ? Set.of(TransactionStatus.PENDING)
                    : Set.of(TransactionStatus.PENDING, TransactionStatus.UNKNOWN);
            if (limit.isZero()
                    || !(first instanceof RpcAnswer.Result<Report> now
                            && open.contains(now.value().status()))) {
                return CompletableFuture.completedFuture(first);
            }
            return submitter.await(caller.from(), id, limit).thenCompose(completion -> {
                if (completion instanceof Completion.Final done) {
                    return answer(reportOf(id, done.transaction()));
                }
                return completion instanceof Completion.Overloaded
                        ? CompletableFuture.completedFuture(new RpcAnswer.Failure<>(overloaded()))
                        : reads.queue(options, caller, report(id, expiry));
            });
        });
    }

    @RpcFunction(value = "tx.get", errors = ErrorCode.STALE, scope = Scope.READ)
    @Doc("The status of a transaction.")
    CompletableFuture<RpcAnswer<Report>> get(
            @Doc(ID) TransactionId id,
            @Doc(EXPIRY) @Values(min = 0) Optional<BlockTime> expiryMillis,
            ReadOptions options,
            Arguments call) {
        // An execution never changes, so a stale node may report it too.
        return node.find(id)
                .map(found -> answer(reportOf(id, found)))
                .orElseGet(() -> reads.read(
                        options, call.caller(), report(id, lookup.expiry(id).or(() -> expiryMillis))));
    }

    private StateReads.Query<Report> report(TransactionId id, Optional<BlockTime> expiry) {
        return (state, asOf) -> {
            Optional<FinalTransaction> found = node.find(id);
            return found.isPresent()
                    ? reportOf(id, found.get())
                    : reportOf(id, lookup.find(id, expiry, state, asOf.timeMillis()), Optional.of(asOf));
        };
    }

    /** The error for a transaction that the mempool refused. */
    static RpcError refused(Rejection why, TransactionId id) {
        return refused(why).with("txId", id.toString());
    }

    /** The same for a transaction that has not been signed. */
    static RpcError refused(Rejection why) {
        return withRetry(
                why, RpcError.of(ErrorCode.TRANSACTION_REFUSED, why.message()).with("code", why.code()));
    }

    /** Adds to an error when the refusal that caused it ends: when the node has caught up, or at a known time. */
    static RpcError withRetry(Rejection why, RpcError error) {
        if (LagRefusal.is(why)) {
            return error.with("lagging", true);
        }
        return why.retryAfter()
                .map(wait -> error.with("retryAfterMillis", wait.toMillis()))
                .orElse(error);
    }

    /** The error for a transaction that was not final in time. */
    static RpcError timedOut(TransactionId id, Duration limit, Optional<String> leftOut) {
        RpcError error = RpcError.of(
                        ErrorCode.NOT_FINAL_IN_TIME,
                        "not finalized within " + limit.toMillis() + " ms"
                                + leftOut.map(": "::concat).orElse("")
                                + "; the transaction may still execute: check with tx.wait")
                .with("txId", id.toString());
        return leftOut.map(why -> error.with("leftOut", why)).orElse(error);
    }

    /** The error for a call that cannot wait because too many do. */
    static RpcError overloaded() {
        return RpcError.of(ErrorCode.OVERLOADED, "too many calls are waiting for finality: retry later");
    }

    private static CompletableFuture<RpcAnswer<Report>> answer(Report report) {
        return CompletableFuture.completedFuture(new RpcAnswer.Result<>(
                report,
                Map.of(
                        "txId",
                        StringNode.valueOf(report.id().toString()),
                        "final",
                        BooleanNode.valueOf(report.status() == TransactionStatus.EXECUTED))));
    }

    private Report reportOf(TransactionId id, FinalTransaction found) {
        return new Report(
                id,
                TransactionStatus.EXECUTED,
                Optional.of(found.height()),
                Optional.of(found.block().id()),
                Optional.of(found.index()),
                Optional.of(ReceiptView.of(found.result(), node.chain().schemas())),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private Report reportOf(TransactionId id, Finding finding, Optional<AsOf> asOf) {
        return new Report(
                id,
                finding.status(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(finding.reason()),
                asOf,
                finding.status() == TransactionStatus.EXECUTED ? Optional.empty() : node.whyLeftOut(id));
    }
}
