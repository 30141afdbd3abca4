package io.quorate.node.rpc.builtin;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.node.rpc.methods.SignedCalls.Executed;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.RejectionCode;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends approvers' signed statements in transactions of the node's operator key (approvals.md, Relaying). The node's
 * member pays for each transaction, even for one that fails, and the caller may be anybody with the scope {@code submit}.
 * So a statement is sent only if a trial succeeds, and not while another of the same voter and decision is under way.
 * Thread-safe.
 */
final class StatementRelay {
    private final NodeService node;
    private final StateReads reads;
    private final SignedCalls calls;
    private final Signer operator;

    /** Bounded by the number of calls that may wait for the node's own transactions. */
    private final Set<Ballot> underWay = ConcurrentHashMap.newKeySet();

    private record Ballot(String instance, String topic) {}

    StatementRelay(NodeService node, StateReads reads, SignedCalls calls, Signer operator) {
        this.node = node;
        this.reads = reads;
        this.calls = calls;
        this.operator = operator;
    }

    CompletableFuture<RpcAnswer<Executed>> send(String instance, String topic, Operation operation, Caller caller)
            throws RpcException {
        RegisterMethods.requireRunning(node);
        Ballot ballot = new Ballot(instance, topic);
        // A stale node would pass the same trial again and again.
        return reads.read(ReadOptions.DEFAULT, caller, (state, asOf) -> {
                    // The trial comes first, or invalid statements could keep the voter's own one out.
                    calls.requireSuccess(state, operator, operation);
                    return ballot;
                })
                .thenCompose(trial -> trial instanceof RpcAnswer.Failure<Ballot> failure
                        ? CompletableFuture.completedFuture(new RpcAnswer.Failure<>(failure.error()))
                        : sendAlone(ballot, operation));
    }

    private CompletableFuture<RpcAnswer<Executed>> sendAlone(Ballot ballot, Operation operation) {
        if (!underWay.add(ballot)) {
            return CompletableFuture.completedFuture(new RpcAnswer.Failure<>(RpcError.of(
                            ErrorCode.TRANSACTION_REFUSED,
                            "this node is already relaying a statement of " + ballot.instance()
                                    + " on this decision: wait a moment, then look at the decision")
                    .with("code", RejectionCode.TOO_MANY_PENDING.name())));
        }
        CompletableFuture<RpcAnswer<Executed>> answer;
        // The previous statement may have become final between the first trial and now.
        try (StateSnapshot state = node.blocks().snapshot()) {
            calls.requireSuccess(state, operator, operation);
            answer = calls.send(operator, operation, done -> done);
        } catch (RpcException e) {
            answer = CompletableFuture.completedFuture(new RpcAnswer.Failure<>(e.error()));
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.whenComplete((done, fault) -> underWay.remove(ballot));
    }
}
