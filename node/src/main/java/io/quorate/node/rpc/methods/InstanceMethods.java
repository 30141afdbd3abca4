package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.InstanceAnswers;
import io.quorate.api.rpc.InstanceAnswers.Registered;
import io.quorate.api.rpc.InstanceAnswers.Revoked;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods {@code system.register}, {@code system.revoke} and {@code system.instances}. */
final class InstanceMethods {
    private final StateReads reads;
    private final CallerNames names;
    private final MemberInstances members;

    InstanceMethods(NodeService node, StateReads reads, InstanceKeys keys, SignedCalls calls, CallerNames names) {
        this.reads = reads;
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
            @Doc(
                            "true lets this node sign the writes of a registered instance whose key it lacks, by registering a delegate with the same prefixes")
                    Optional<Boolean> delegate,
            Arguments call)
            throws RpcException {
        String name = CommonFields.instance(names, instanceId);
        if (publicKey.isPresent() != proof.isPresent()) {
            throw Arguments.invalid(
                    proof.isPresent() ? "publicKey" : "proof", "is missing: publicKey and proof go together");
        }
        Optional<List<String>> given =
                prefixes.map(all -> all.stream().map(Prefix::text).toList());
        if (delegate.orElse(false)) {
            if (publicKey.isPresent() || newKey.orElse(false)) {
                throw Arguments.invalid("delegate", "cannot be combined with \"publicKey\" or \"newKey\"");
            }
            return members.delegate(name, given, call.caller());
        }
        return members.register(
                name,
                publicKey.map(key -> new MemberInstances.OwnKey(key, proof.orElseThrow())),
                given,
                newKey.orElse(false),
                call.caller());
    }

    private record Prefix(
            @Values(max = InstanceKeyRules.MAX_PREFIX_BYTES) String text) {}

    @RpcFunction(value = "system.revoke", signed = true, scope = Scope.ADMIN)
    @Doc(
            "Revokes the key of an instance of this node's member, signed by its operator key. The instance's votes stand.")
    CompletableFuture<RpcAnswer<Revoked>> revoke(
            @Doc(CommonFields.INSTANCE) @Values(min = 1, max = CommonFields.MAX_INSTANCE) String instanceId,
            Arguments call)
            throws RpcException {
        return members.revoke(CommonFields.instance(names, instanceId), call.caller());
    }

    @RpcFunction(value = "system.instances", errors = ErrorCode.STALE, scope = Scope.READ)
    @Doc("The instances that members have registered, also revoked ones, in the order of their names.")
    CompletableFuture<RpcAnswer<InstanceAnswers.Instances>> instances(
            @Doc("only those of this member") @Values(min = 1, max = Identifiers.MAX_LENGTH) Optional<String> member,
            @Doc(CommonFields.AFTER) @Values(max = CommonFields.MAX_INSTANCE) Optional<String> after,
            ReadOptions options,
            Arguments call) {
        String prefix = member.map(name -> name + "/").orElse("");
        String from = after.filter(name -> name.startsWith(prefix))
                .map(name -> name + "\0")
                .orElse(prefix);
        return reads.read(options, call.caller(), (state, asOf) -> {
            List<String> found = new TableReader(state)
                    .scanPrefix(Members.INSTANCES, prefix, from, InstanceAnswers.PAGE + 1).stream()
                            .map(Map.Entry::getKey)
                            .toList();
            return new InstanceAnswers.Instances(
                    found.stream()
                            .limit(InstanceAnswers.PAGE)
                            .map(name -> MemberInstance.find(state, name)
                                    .orElseThrow()
                                    .toJson(name))
                            .toList(),
                    found.size() > InstanceAnswers.PAGE
                            ? Optional.of(found.get(InstanceAnswers.PAGE - 1))
                            : Optional.empty(),
                    asOf);
        });
    }
}
