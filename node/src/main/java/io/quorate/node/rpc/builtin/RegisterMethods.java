package io.quorate.node.rpc.builtin;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.LedgerAnswers.Registered;
import io.quorate.api.rpc.LedgerAnswers.Revoked;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.module.Names;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.LedgerQueries;
import io.quorate.modules.LedgerQueries.InstanceView;
import io.quorate.modules.quorum.QuorumFailures;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.quorum.QuorumResult;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.Progress;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods {@code system.register} and {@code system.revoke}. */
final class RegisterMethods {
    private final NodeService node;
    private final StateReads reads;
    private final InstanceKeys keys;
    private final SignedCalls calls;
    private final CallerNames names;
    private final MemberInstances members;

    RegisterMethods(NodeService node, StateReads reads, InstanceKeys keys, SignedCalls calls, CallerNames names) {
        this.node = node;
        this.reads = reads;
        this.keys = keys;
        this.calls = calls;
        this.names = names;
        this.members = new MemberInstances(node, reads, keys, calls);
    }

    @RpcFunction(value = "system.register", errors = ErrorCode.STALE, signed = true, scope = Scope.ADMIN)
    @Doc("Registers an instance under a key that this node creates for it, or under publicKey. This node's operator key"
            + " signs for a member's instance. Idempotent without newKey.")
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
        if (Names.member(name).isPresent()) {
            return members.register(
                    name,
                    publicKey.map(key -> new MemberInstances.OwnKey(key, proof.orElseThrow())),
                    prefixes.map(all -> all.stream().map(Prefix::text).toList()),
                    newKey.orElse(false),
                    call.caller());
        }
        if (prefixes.isPresent() || publicKey.isPresent() || newKey.orElse(false)) {
            throw Arguments.invalid(
                    "instanceId",
                    "must be MEMBER/NAME with prefixes, publicKey or newKey: a guest's instance has none");
        }
        return registerGuest(name, call);
    }

    private record Prefix(
            @Values(max = InstanceKeyRules.MAX_PREFIX_BYTES) String text) {}

    @RpcFunction(value = "system.revoke", signed = true, scope = Scope.ADMIN)
    @Doc(
            "Revokes the key of an instance of this node's member, signed by its operator key. The instance's votes stand.")
    CompletableFuture<RpcAnswer<Revoked>> revoke(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId)
            throws RpcException {
        String name = CommonFields.instance(names, instanceId);
        if (Names.member(name).isEmpty()) {
            throw Arguments.invalid("instanceId", "must be MEMBER/NAME: a guest's instance cannot be revoked");
        }
        return members.revoke(name);
    }

    private CompletableFuture<RpcAnswer<Registered>> registerGuest(String instanceId, Arguments call)
            throws RpcException {
        Optional<InstanceView> existing = new LedgerQueries(node.blocks().state()).instance(instanceId);
        Optional<Signer> key = existing.isPresent() ? keys.find(instanceId) : keys.findOrCreate(instanceId);
        if (existing.isPresent()) {
            InstanceView known = existing.get();
            if (key.isEmpty() || !key.get().publicKey().address().equals(known.publicKey())) {
                throw refused(
                        QuorumFailures.INSTANCE_TAKEN.code(),
                        "instance \"" + instanceId + "\" is registered by a key that this node does not have");
            }
            // The registration is confirmed only once its block is durable.
            return reads.read(
                    ReadOptions.from(known.height()),
                    call.caller(),
                    (state, asOf) -> new Registered(
                            true,
                            instanceId,
                            known.publicKey(),
                            Optional.of(known.height()),
                            Optional.of(known.transaction())));
        }
        requireRunning(node);
        Signer signer = key.orElseThrow(RegisterMethods::keyLimit);
        return calls.send(
                signer,
                new QuorumOperation.RegisterInstance(instanceId),
                done -> new Registered(
                        true,
                        instanceId,
                        ((QuorumResult.Registered)
                                        QuorumResult.decode(done.result().toBytes()))
                                .publicKey(),
                        Optional.of(done.height()),
                        Optional.of(done.id())));
    }

    static void requireRunning(NodeService node) throws RpcException {
        if (node.progress() == Progress.STOPPED) {
            throw refused(NodeSigning.STOPPED.name(), "this node " + NodeSigning.STOPPED.text());
        }
    }

    static RpcException keyLimit() {
        return refused(QuorumFailures.TOO_MANY_INSTANCES.code(), "this node's instance key limit is reached");
    }

    static RpcException refused(String code, String message) {
        return RpcError.of(ErrorCode.TRANSACTION_REFUSED, message)
                .with("code", code)
                .asException();
    }
}
