package io.quorate.node.rpc.builtin;

import com.fasterxml.jackson.databind.node.TextNode;
import io.quorate.api.approvals.ApprovalAnswers.Sent;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends calls of the module "approvals" in transactions of the node's operator key (approvals.md, Relaying). The node's
 * member pays for each transaction, even for one that fails, and the caller may be anybody with the scope {@code submit}. So
 * a call is sent only if a trial succeeds, and not while another statement of the same key on the same name is under way.
 * Thread-safe.
 */
final class ApprovalRelay {
    private static final TextNode NO_BUDGET = TextNode.valueOf(RejectionCode.BUDGET_EXHAUSTED.name());

    private final NodeService node;
    private final StateReads reads;
    private final SignedCalls calls;
    private final Signer operator;

    /** Completed when a statement has its outcome. Bounded by the number of calls that may wait for a transaction. */
    private final Map<Slot, CompletableFuture<Void>> underWay = new ConcurrentHashMap<>();

    /** The name is empty for the calls that are about no attempt, and the key for those of the operator. */
    private record Slot(Name name, Optional<VoterKey> key) {}

    ApprovalRelay(NodeService node, StateReads reads, SignedCalls calls, Signer operator) {
        this.node = node;
        this.reads = reads;
        this.calls = calls;
        this.operator = operator;
    }

    /** @param key the key that has signed the call's statement, if it has one */
    CompletableFuture<RpcAnswer<Sent>> send(Call call, Optional<VoterKey> key, Caller caller) throws RpcException {
        RegisterMethods.requireRunning(node);
        Operation operation = Arguments.valid("call", () -> ApprovalsModule.operation(call));
        if (operation.call().getSerializedSize() > Transaction.MAX_BYTES) {
            throw Arguments.invalid(
                    "call", "exceeds the transaction size limit of " + Transaction.MAX_BYTES + " bytes");
        }
        return new Relaying(call, operation, new Slot(nameOf(call), key), caller).begin();
    }

    private static Name nameOf(Call call) {
        return switch (call.getKindCase()) {
            case OPEN -> call.getOpen().getOpening().getId().getName();
            case APPROVE -> call.getApprove().getAttempt().getName();
            case OPPOSE -> call.getOppose().getAttempt().getName();
            case CANCEL -> call.getCancel().getAttempt().getName();
            default -> Name.getDefaultInstance();
        };
    }

    /** One call on its way. */
    private final class Relaying {
        private final Call call;
        private final Operation operation;
        private final Slot slot;
        private final Caller caller;

        Relaying(Call call, Operation operation, Slot slot, Caller caller) {
            this.call = call;
            this.operation = operation;
            this.slot = slot;
            this.caller = caller;
        }

        /** A stale node would pass the same trial again and again, so the trial is a read that refuses stale states. */
        CompletableFuture<RpcAnswer<Sent>> begin() {
            return reads.read(ReadOptions.DEFAULT, caller, (state, asOf) -> trial(state))
                    .thenCompose(trial -> proceed(trial, true));
        }

        /** The trial comes before the slot, or invalid statements could keep the signer's own one out. */
        private CompletableFuture<RpcAnswer<Sent>> proceed(RpcAnswer<Optional<Sent>> trial, boolean mayWait) {
            if (trial instanceof RpcAnswer.Failure<Optional<Sent>> failure) {
                return failed(failure.error());
            }
            Optional<Sent> unchanged = ((RpcAnswer.Result<Optional<Sent>>) trial).value();
            if (unchanged.isPresent()) {
                return CompletableFuture.completedFuture(new RpcAnswer.Result<>(unchanged.get()));
            }
            CompletableFuture<Void> own = new CompletableFuture<>();
            CompletableFuture<Void> other = underWay.putIfAbsent(slot, own);
            if (other == null) {
                return sendAlone().whenComplete((done, fault) -> {
                    underWay.remove(slot);
                    own.complete(null);
                });
            }
            if (mayWait) {
                return other.thenCompose(
                                done -> reads.queue(ReadOptions.DEFAULT, caller, (state, asOf) -> trial(state)))
                        .thenCompose(again -> proceed(again, false));
            }
            return failed(RpcError.of(
                            ErrorCode.TRANSACTION_REFUSED,
                            "this node is already relaying another statement of this key on this name: try again in a moment")
                    .with("code", RejectionCode.TOO_MANY_PENDING.name()));
        }

        private CompletableFuture<RpcAnswer<Sent>> sendAlone() {
            // The previous statement may have become final between the first trial and now.
            try (StateSnapshot state = node.blocks().snapshot()) {
                Optional<Sent> unchanged = trial(state);
                if (unchanged.isPresent()) {
                    return CompletableFuture.completedFuture(new RpcAnswer.Result<>(unchanged.get()));
                }
                return calls.send(
                                operator,
                                operation,
                                done -> new Sent(
                                        ProtoJson.ofResult(
                                                node.chain().schemas(),
                                                done.result().toBytes()),
                                        done.height(),
                                        Optional.of(done.id())))
                        .thenApply(this::withRemedy);
            } catch (RpcException e) {
                return failed(e.error());
            } catch (RuntimeException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        /** A signer need not wait for this member's budget. The operator's own calls cannot go elsewhere. */
        private RpcAnswer<Sent> withRemedy(RpcAnswer<Sent> answer) {
            if (slot.key().isPresent()
                    && answer instanceof RpcAnswer.Failure<Sent> failure
                    && NO_BUDGET.equals(failure.error().data().get("code"))) {
                RpcError error = failure.error();
                return new RpcAnswer.Failure<>(new RpcError(
                        error.code(),
                        error.message() + ". To go on now, send the statement to another member's node",
                        error.data()));
            }
            return answer;
        }

        /**
         * Returns the answer if the call would change nothing. An opening succeeds however often it is repeated, so anybody
         * could otherwise spend the member's budget with a copy of one.
         */
        private Optional<Sent> trial(StateSnapshot state) throws RpcException {
            calls.requireSuccess(state, operator, operation);
            if (!call.hasOpen()) {
                return Optional.empty();
            }
            BlockTime now = calls.now();
            return new PolicyState(new TableReader(state), slot.name().getPolicy())
                    .alreadyAskedFor(call.getOpen().getOpening(), now)
                    .map(attempt -> new Sent(
                            ProtoJson.of(ApprovalsProto.Result.newBuilder()
                                    .setVerdict(Verdicts.of(attempt, now).toBuilder()
                                            .clearMissing())
                                    .build()),
                            state.height(),
                            Optional.empty()));
        }
    }

    private static CompletableFuture<RpcAnswer<Sent>> failed(RpcError error) {
        return CompletableFuture.completedFuture(new RpcAnswer.Failure<>(error));
    }
}
