package io.quorate.apps.decisions.node;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.decisions.execution.QuorumFailures;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.methods.MemberInstance;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.node.runtime.NodeService;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds the keys with which the node signs for instances of the module "quorum". */
record InstanceCalls(NodeService node, InstanceKeys keys, VoteRates rates) {
    /**
     * Adds the key of an instance to an operation. This is slow if the key has to be read and decrypted first.
     *
     * @throws RpcException if the node has no such key
     */
    SignedCalls.Ready prepare(String instance, Operation operation) throws RpcException {
        Optional<MemberInstance> registered = MemberInstance.find(node.blocks().state(), instance);
        if (registered.filter(MemberInstance::revoked).isPresent()) {
            throw RpcError.of(
                            ErrorCode.NO_INSTANCE_KEY,
                            "the key of instance \"" + instance
                                    + "\" is revoked: its member may give it a new one (quorate instance register --new-key)")
                    .with("code", QuorumFailures.INSTANCE_REVOKED.code())
                    .asException();
        }
        Optional<Signer> key = registered.flatMap(found -> keys.find(instance, found.key()));
        if (key.isPresent()) {
            return new SignedCalls.Ready(() -> count(instance), key.get(), operation);
        }
        boolean elsewhere = registered.isPresent();
        throw RpcError.of(
                        ErrorCode.NO_INSTANCE_KEY,
                        elsewhere
                                ? "instance \"" + instance + "\" is registered, but its key is not on this node: vote"
                                        + " where it was registered, or sign the transaction yourself (--key-file)"
                                : "instance \"" + instance
                                        + "\" is not registered: register it first (system.register, or quorate"
                                        + " instance register)")
                .with("code", (elsewhere ? QuorumFailures.NOT_INSTANCE_OWNER : QuorumFailures.NOT_REGISTERED).code())
                .asException();
    }

    private Optional<RpcError> count(String instance) {
        OptionalLong waitNanos = rates.count(instance);
        if (waitNanos.isEmpty()) {
            return Optional.empty();
        }
        long millis = waitNanos.getAsLong() / 1_000_000 + 1;
        return Optional.of(RpcError.of(
                        ErrorCode.RATE_LIMITED,
                        "instance \"" + instance + "\" exceeded its vote rate limit: retry in " + millis + " ms")
                .with("retryAfterMillis", millis));
    }
}
