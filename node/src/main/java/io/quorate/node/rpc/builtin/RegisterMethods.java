package io.quorate.node.rpc.builtin;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.LedgerAnswers.Registered;
import io.quorate.crypto.signature.Signer;
import io.quorate.ledger.LedgerQueries;
import io.quorate.ledger.LedgerQueries.InstanceView;
import io.quorate.ledger.quorum.QuorumFailures;
import io.quorate.ledger.quorum.QuorumOperation;
import io.quorate.ledger.quorum.QuorumResult;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.Progress;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.runtime.NodeService;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The method {@code system.register}: registers instances under keys that this node creates and stores. */
final class RegisterMethods {
    private final NodeService node;
    private final StateReads reads;
    private final InstanceKeys keys;
    private final SignedCalls calls;

    RegisterMethods(NodeService node, StateReads reads, InstanceKeys keys, SignedCalls calls) {
        this.node = node;
        this.reads = reads;
        this.keys = keys;
        this.calls = calls;
    }

    @RpcFunction(value = "system.register", errors = ErrorCode.STALE, signed = true, scope = Scope.ADMIN)
    @Doc("Registers an instance under a key that this node creates for it. Idempotent.")
    CompletableFuture<RpcAnswer<Registered>> register(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = 64) String instanceId, Arguments call)
            throws RpcException {
        CommonFields.checkInstance(instanceId);
        Optional<InstanceView> existing = new LedgerQueries(node.blocks().state()).instance(instanceId);
        Optional<Signer> key = existing.isPresent() ? keys.find(instanceId) : keys.findOrCreate(instanceId);
        if (existing.isPresent()) {
            InstanceView known = existing.get();
            if (key.isEmpty() || !key.get().publicKey().address().equals(known.publicKey())) {
                throw RpcError.of(
                                ErrorCode.TRANSACTION_REFUSED,
                                "instance \"" + instanceId + "\" is registered by a key that this node does not have")
                        .with("code", QuorumFailures.INSTANCE_TAKEN.code())
                        .asException();
            }
            // The registration is confirmed only once its block is durable.
            return reads.read(
                    ReadOptions.from(known.height()),
                    call.caller(),
                    (state, asOf) -> new Registered(true, known.publicKey(), known.height(), known.transaction()));
        }
        if (node.progress() == Progress.STOPPED) {
            throw RpcError.of(ErrorCode.TRANSACTION_REFUSED, "this node " + NodeSigning.STOPPED.text())
                    .with("code", NodeSigning.STOPPED.name())
                    .asException();
        }
        Signer signer = key.orElseThrow(
                () -> RpcError.of(ErrorCode.TRANSACTION_REFUSED, "this node's instance key limit is reached")
                        .with("code", QuorumFailures.TOO_MANY_INSTANCES.code())
                        .asException());
        return calls.send(
                signer,
                new QuorumOperation.RegisterInstance(instanceId),
                done -> new Registered(
                        true,
                        ((QuorumResult.Registered)
                                        QuorumResult.decode(done.result().toBytes()))
                                .publicKey(),
                        done.height(),
                        done.id()));
    }
}
