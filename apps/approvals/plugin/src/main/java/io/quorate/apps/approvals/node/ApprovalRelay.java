package io.quorate.apps.approvals.node;

import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.approvals.client.ApprovalAnswers.Sent;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.chain.members.Balances;
import io.quorate.chain.members.Payer;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.ApprovalFailures;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/**
 * Sends calls of the module "approvals" in transactions of the node's operator key (approvals.md, Relaying). The node's
 * member pays for each transaction, even for one that fails, and the caller may be anybody with the scope
 * {@code relay}. So a call waits for its turn in a queue, and is sent only if a trial succeeds then. Thread-safe.
 */
final class ApprovalRelay {
    /** Half the prepaid calls that a member's lane takes, so that relayed statements leave room for a revocation. */
    private static final int STATEMENT_QUEUES = 8;

    /** A further call for a full queue is refused. */
    private static final int MAX_QUEUED = 128;

    /** Openings leave one part in this many of the member's storage budget to everything else. */
    private static final int RESERVE_DIVISOR = 4;

    private static final StringNode NO_BUDGET = StringNode.valueOf(RejectionCode.BUDGET_EXHAUSTED.name());
    private static final StringNode BAD_SIGNATURE = StringNode.valueOf(ApprovalFailures.INVALID_SIGNATURE.code());

    private final NodeService node;
    private final StateReads reads;
    private final SignedCalls calls;
    private final Signer operator;
    private final Supplier<List<PolicyReference>> pinned;
    private final List<CallQueue> statementQueues =
            Stream.generate(CallQueue::new).limit(STATEMENT_QUEUES).toList();
    private final CallQueue operatorQueue = new CallQueue();

    ApprovalRelay(
            NodeService node,
            StateReads reads,
            SignedCalls calls,
            Signer operator,
            Supplier<List<PolicyReference>> pinned) {
        this.node = node;
        this.reads = reads;
        this.calls = calls;
        this.operator = operator;
        this.pinned = pinned;
    }

    /**
     * @param signature that of the call's statement, if it has one. The statements of one key share a queue
     */
    CompletableFuture<RpcAnswer<Sent>> send(Call call, Optional<VoteSignature> signature, Caller caller)
            throws RpcException {
        SignedCalls.requireRunning(node);
        Operation operation = Arguments.valid("call", () -> ApprovalsModule.operation(call));
        if (operation.call().getSerializedSize() > Transaction.MAX_BYTES) {
            throw Arguments.invalid(
                    "call", "exceeds the transaction size limit of " + Transaction.MAX_BYTES + " bytes");
        }
        CallQueue queue = signature
                .map(signed -> statementQueues.get(
                        Math.floorMod(signed.key().fingerprint().hashCode(), STATEMENT_QUEUES)))
                .orElse(operatorQueue);
        // A trial is a read, which a stale node refuses. The first one keeps invalid statements out of the queue.
        StateReads.Query<Optional<Sent>> trial = (state, asOf) -> trial(call, signature, operation, caller, state);
        return ifNeeded(
                        reads.read(ReadOptions.DEFAULT, caller, trial),
                        () -> queue.take(() -> ifNeeded(
                                reads.queue(ReadOptions.DEFAULT, caller, trial),
                                () -> calls.send(caller, operator, operation, this::sent))))
                .thenApply(answer -> signature.isPresent() ? withRemedy(answer) : answer);
    }

    /** Goes on unless the trial has failed or has the answer. */
    private static CompletableFuture<RpcAnswer<Sent>> ifNeeded(
            CompletableFuture<RpcAnswer<Optional<Sent>>> trial, Supplier<CompletableFuture<RpcAnswer<Sent>>> next) {
        return trial.thenCompose(answer -> {
            if (answer instanceof RpcAnswer.Failure<Optional<Sent>> failure) {
                return failed(failure.error());
            }
            Optional<Sent> unchanged = ((RpcAnswer.Result<Optional<Sent>>) answer).value();
            return unchanged.isPresent()
                    ? CompletableFuture.completedFuture(new RpcAnswer.Result<>(unchanged.get()))
                    : next.get();
        });
    }

    /**
     * Returns the answer if the call would change nothing. An opening succeeds however often it is repeated, so anybody
     * could otherwise spend the member's budget with a copy of one.
     */
    private Optional<Sent> trial(
            Call call, Optional<VoteSignature> signature, Operation operation, Caller caller, StateSnapshot state)
            throws RpcException {
        try {
            calls.requireSuccess(state, operator, operation);
        } catch (RpcException e) {
            if (BAD_SIGNATURE.equals(e.error().data().get("code"))
                    && signature.isPresent()
                    && wasSignedWithCrLf(call, signature.get(), state)) {
                throw SignedCalls.refused(
                        BAD_SIGNATURE.stringValue(),
                        "the statement was signed with CRLF line ends: save it with LF line ends, and sign it again");
            }
            throw e;
        }
        if (!call.hasOpen()) {
            return Optional.empty();
        }
        Opening opening = call.getOpen().getOpening();
        BlockTime now = calls.now();
        PolicyState policy = new PolicyState(
                new TableReader(state), opening.getId().getName().getPolicy());
        Optional<Attempt> existing = policy.alreadyAskedFor(opening, now);
        if (existing.isEmpty()) {
            requireAffordable(policy, caller, state, now);
        }
        return existing.map(attempt -> new Sent(
                ProtoJson.of(ApprovalsProto.Result.newBuilder()
                        .setVerdict(Verdicts.of(attempt, now).toBuilder().clearMissing())
                        .build()),
                state.height(),
                Optional.empty()));
    }

    /** Editors and shells on Windows change line ends, which the signer cannot see. */
    private boolean wasSignedWithCrLf(Call call, VoteSignature signature, StateSnapshot state) {
        String text = StatementCalls.statement(node.genesis().chain(), new TableReader(state), call)
                .text();
        return signature.verifies(
                () -> text.replace("\n", "\r\n"),
                SignatureSchemes.byId(node.genesis().scheme()).orElseThrow());
    }

    /**
     * An opening costs the member as much as thousands of votes, and any member can publish a policy with keys of its
     * own.
     */
    private void requireAffordable(PolicyState policy, Caller caller, StateSnapshot state, BlockTime now)
            throws RpcException {
        if ((caller.rights().equals(Rights.PUBLIC) || !caller.rights().has(Scope.SUBMIT))
                && !new ApprovalInbox(policy.tables(), pinned.get()).policies().contains(policy)) {
            throw RpcError.of(
                            ErrorCode.PERMISSION_DENIED,
                            "this node relays openings only for the policies that its operator has pinned: for others, pass a token with the scope submit")
                    .asException();
        }
        Balances balances = node.chain().balances(state);
        Optional<Payer> payer =
                new CallerNames(node, operator.publicKey()).member().map(Payer::general);
        if (payer.isPresent()
                && !balances.budget().isUnlimited()
                && balances.at(payer.get(), now) < payer.get().capacity(balances.budget()) / RESERVE_DIVISOR) {
            throw SignedCalls.refused(
                    RejectionCode.BUDGET_EXHAUSTED.name(),
                    "this node relays no openings while its member has less than a quarter of its storage budget left");
        }
    }

    private Sent sent(SignedCalls.Executed done) {
        return new Sent(
                ProtoJson.ofResult(node.chain().schemas(), done.result().toBytes()),
                done.height(),
                Optional.of(done.id()));
    }

    /** A signer need not wait for this member's budget. */
    private static RpcAnswer<Sent> withRemedy(RpcAnswer<Sent> answer) {
        if (answer instanceof RpcAnswer.Failure<Sent> failure
                && NO_BUDGET.equals(failure.error().data().get("code"))) {
            RpcError error = failure.error();
            return new RpcAnswer.Failure<>(new RpcError(
                    error.code(),
                    error.message() + ". To go on now, send the statement to another member's node",
                    error.data()));
        }
        return answer;
    }

    private static CompletableFuture<RpcAnswer<Sent>> failed(RpcError error) {
        return CompletableFuture.completedFuture(new RpcAnswer.Failure<>(error));
    }

    /** Starts each call when the one before it has its outcome. */
    private static final class CallQueue {
        private final Semaphore places = new Semaphore(MAX_QUEUED);
        private final AtomicReference<CompletableFuture<Void>> last =
                new AtomicReference<>(CompletableFuture.completedFuture(null));

        CompletableFuture<RpcAnswer<Sent>> take(Supplier<CompletableFuture<RpcAnswer<Sent>>> call) {
            if (!places.tryAcquire()) {
                return failed(RpcError.of(
                        ErrorCode.OVERLOADED,
                        "too many statements wait to be relayed: retry shortly, or use another node"));
            }
            CompletableFuture<Void> ended = new CompletableFuture<>();
            return last.getAndSet(ended).thenCompose(turn -> call.get()).whenComplete((answer, fault) -> {
                places.release();
                ended.complete(null);
            });
        }
    }
}
