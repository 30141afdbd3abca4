package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.InstanceAnswers.Registered;
import io.quorate.api.rpc.InstanceAnswers.Revoked;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.Progress;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.RejectionCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods {@code system.register} and {@code system.revoke}. */
public final class InstanceMethods {
    private final CallerNames names;
    private final MemberInstances members;

    public InstanceMethods(
            NodeService node, StateReads reads, InstanceKeys keys, SignedCalls calls, CallerNames names) {
        this.names = names;
        this.members = new MemberInstances(node, reads, keys, calls);
    }

    @RpcFunction(value = "system.register", errors = ErrorCode.STALE, signed = true, scope = Scope.ADMIN)
    @Doc("Registers an instance under a key that this node creates for it, or under publicKey. This node's operator key"
            + " signs. Idempotent without newKey.")
    CompletableFuture<RpcAnswer<Registered>> register(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId,
            @Doc(
                            "it may open and write the names of its member that begin with one of these; default: none, or with newKey those that it has")
                    @Values(max = InstanceKeyRules.MAX_PREFIXES)
                    Optional<List<Prefix>> prefixes,
            @Doc("the whole key of an instance that signs for itself; requires proof") Optional<PublicKey> publicKey,
            @Doc("that key's proof of possession, for this member and the role instance") Optional<Bytes> proof,
            @Doc("true gives a registered instance a new key, and revokes the old one") Optional<Boolean> newKey,
            Arguments call)
            throws RpcException {
        String name = CommonFields.instance(names, instanceId);
        if (publicKey.isPresent() != proof.isPresent()) {
            throw Arguments.invalid(
                    proof.isPresent() ? "publicKey" : "proof", "is missing: publicKey and proof go together");
        }
        return members.register(
                name,
                publicKey.map(key -> new MemberInstances.OwnKey(key, proof.orElseThrow())),
                prefixes.map(all -> all.stream().map(Prefix::text).toList()),
                newKey.orElse(false),
                call.caller());
    }

    private record Prefix(
            @Values(max = InstanceKeyRules.MAX_PREFIX_BYTES) String text) {}

    @RpcFunction(value = "system.revoke", signed = true, scope = Scope.ADMIN)
    @Doc(
            "Revokes the key of an instance of this node's member, signed by its operator key. The instance's votes stand.")
    CompletableFuture<RpcAnswer<Revoked>> revoke(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId)
            throws RpcException {
        return members.revoke(CommonFields.instance(names, instanceId));
    }

    public static void requireRunning(NodeService node) throws RpcException {
        if (node.progress() == Progress.STOPPED) {
            throw refused(NodeSigning.STOPPED.name(), "this node " + NodeSigning.STOPPED.text());
        }
    }

    static RpcException keyLimit() {
        return refused(RejectionCode.TOO_MANY_INSTANCES.name(), "this node's instance key limit is reached");
    }

    public static RpcException refused(String code, String message) {
        return RpcError.of(ErrorCode.TRANSACTION_REFUSED, message)
                .with("code", code)
                .asException();
    }
}
