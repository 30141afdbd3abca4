package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the key that signs a caller's write (rpc-access.md, Scopes). Thread-safe. */
public final class CallerSigners {
    private final NodeService node;
    private final InstanceKeys keys;

    CallerSigners(NodeService node, InstanceKeys keys) {
        this.node = node;
        this.keys = keys;
    }

    /**
     * The operator key for a caller with {@link Scope#ADMIN}, and otherwise the key of the instance that its {@link
     * Scope#WRITE} or {@link Scope#APPEND} names, or of its delegate at this node. This is slow if the key has to be read and decrypted first.
     *
     * @param caller of a method with one of these scopes
     * @param name the full name that the key must be allowed to write. The chain checks this too, but only after the
     *     member has paid for the transaction
     * @throws RpcException {@code NO_INSTANCE_KEY} if this node has no active key of the instance, or {@code
     *     TRANSACTION_REFUSED} with the code {@code NOT_OWNER} if the name is outside its prefixes
     */
    public Signer of(Caller caller, String name) throws RpcException {
        return of(caller, name, prefix -> true);
    }

    /**
     * Like {@link #of(Caller, String)}, for a name that the chain grants to more prefixes than this node does.
     *
     * @param applies whether a prefix with which the name begins, after its member, is meant for that name
     */
    public Signer of(Caller caller, String name, Predicate<String> applies) throws RpcException {
        if (caller.rights().has(Scope.ADMIN)) {
            // Most writes are for the node's own member, and need not look for a key file.
            boolean isOwn = Names.member(name)
                    .equals(new CallerNames(node, keys.operator().publicKey()).member());
            return isOwn ? keys.operator() : keys.operatorFor(name);
        }
        String instance = writer(caller);
        ReadableState state = node.blocks().state();
        MemberInstance registered = active(state, instance, Stream.of(Names.local(name)));
        if (!Names.member(name).equals(Names.member(instance)) || !registered.covers(name)) {
            throw outside(instance, registered.prefixes(), name, required(instance, registered.prefixes()));
        }
        List<String> matching = registered.prefixes().stream()
                .filter(Names.local(name)::startsWith)
                .toList();
        if (matching.stream().noneMatch(applies)) {
            String reason = "its prefix " + Quoted.of(matching.getFirst()) + " is meant for other names";
            throw outside(instance, registered.prefixes(), name, reason);
        }
        return keyOf(state, instance, registered, delegate -> delegate.covers(name));
    }

    /**
     * The key for a call of a module, chosen as by {@link #of(Caller, String)}. Only the module knows which names a call
     * writes, so a delegate must have no prefix that reaches beyond those of its instance.
     */
    Signer forCalls(Caller caller) throws RpcException {
        if (caller.rights().has(Scope.ADMIN)) {
            return keys.operator();
        }
        String instance = writer(caller);
        ReadableState state = node.blocks().state();
        MemberInstance registered = active(state, instance, Stream.empty());
        return keyOf(
                state,
                instance,
                registered,
                delegate -> delegate.prefixes().stream()
                        .allMatch(prefix -> registered.prefixes().stream().anyMatch(prefix::startsWith)));
    }

    private static String writer(Caller caller) throws RpcException {
        return caller.rights()
                .writer()
                .orElseThrow(() -> RpcError.of(
                                ErrorCode.PERMISSION_DENIED,
                                "permission denied: the token has lost its scope during the call: ask the node's operator")
                        .asException());
    }

    /** @param prefixes those to advise for an instance that is not registered */
    private static MemberInstance active(ReadableState state, String instance, Stream<String> prefixes)
            throws RpcException {
        MemberInstance registered = MemberInstance.find(state, instance)
                .orElseThrow(() -> noKey(
                        NodeReason.NOT_REGISTERED.name(),
                        instance,
                        "is not registered: ask the node's operator to register it ("
                                + MemberInstance.registerCommand(instance, false, prefixes) + ")"));
        if (registered.revoked()) {
            throw noKey(
                    NodeReason.NOT_OWNER.name(),
                    instance,
                    "is revoked: ask the node's operator to give it a new key ("
                            + MemberInstance.registerCommand(instance, true, Stream.empty()) + ")");
        }
        return registered;
    }

    private Signer keyOf(
            ReadableState state, String instance, MemberInstance registered, Predicate<MemberInstance> mayDelegate)
            throws RpcException {
        return keys.find(instance, registered.key())
                .or(() -> delegateKey(state, instance, mayDelegate))
                .orElseThrow(() -> noKey(
                        NodeReason.NOT_OWNER.name(),
                        instance,
                        "has a key that is not on this node, and no delegate with its prefixes here: ask this node's"
                                + " operator to run quorate instance register " + Names.local(instance)
                                + " --delegate"));
    }

    private Optional<Signer> delegateKey(ReadableState state, String instance, Predicate<MemberInstance> mayDelegate) {
        String delegate = MemberInstance.delegateName(instance, node.nodeKey().publicKey());
        return MemberInstance.find(state, delegate)
                .filter(found -> !found.revoked() && mayDelegate.test(found))
                .flatMap(found -> keys.find(delegate, found.key()));
    }

    private static String required(String instance, List<String> prefixes) {
        String member = Names.member(instance).orElseThrow();
        return prefixes.isEmpty()
                ? "it has no prefixes"
                : prefixes.stream()
                        .map(prefix -> Quoted.of(Names.of(member, prefix)))
                        .collect(Collectors.joining(" or ", "its names must begin with ", ""));
    }

    private static RpcException outside(String instance, List<String> prefixes, String name, String reason) {
        String member = Names.member(instance).orElseThrow();
        // A new key gets only the prefixes that the command names, and exists only at the node that runs it.
        String remedy = Names.member(name).equals(Optional.of(member))
                ? ": check the name, or ask the operator of the node that has the instance's key to run "
                        + MemberInstance.registerCommand(
                                instance, true, Stream.concat(prefixes.stream(), Stream.of(Names.local(name))))
                : ": no prefix reaches another member's names";
        return SignedCalls.refused(
                NodeReason.NOT_OWNER.name(),
                "instance " + Quoted.of(instance) + " may not write " + Quoted.of(name) + ", because " + reason
                        + remedy);
    }

    private static RpcException noKey(String code, String instance, String problem) {
        return RpcError.of(ErrorCode.NO_INSTANCE_KEY, "the token's instance " + Quoted.of(instance) + " " + problem)
                .with("code", code)
                .asException();
    }
}
