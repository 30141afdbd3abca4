package io.quorate.node.rpc.methods;

import com.google.protobuf.ByteString;
import io.quorate.api.application.Applications;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.InstanceAnswers.Registered;
import io.quorate.api.rpc.InstanceAnswers.Revoked;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.MemberFailures;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.RejectionCode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Registers and revokes the instances of the node's member with its operator key (members.md, Members and keys). */
record MemberInstances(NodeService node, StateReads reads, InstanceKeys keys, SignedCalls calls) {
    /** A key that the node does not have, with its proof of possession. */
    record OwnKey(PublicKey key, Bytes proof) {}

    /**
     * Registers an instance, unless the chain has it as it is asked for.
     *
     * @param own empty if the node is to create and keep the key
     * @param prefixes empty to keep those that the instance has
     */
    CompletableFuture<RpcAnswer<Registered>> register(
            String name, Optional<OwnKey> own, Optional<List<String>> prefixes, boolean newKey, Caller caller)
            throws RpcException {
        Member member = operatorsMember(name);
        Optional<MemberInstance> known = MemberInstance.find(node.blocks().state(), name);
        if (known.isPresent() && !newKey) {
            requireSame(name, known.get(), own.map(given -> given.key().address()), prefixes);
            return confirm(name, known.get(), caller);
        }
        List<String> granted =
                prefixes.or(() -> known.map(MemberInstance::prefixes)).orElse(List.of());
        var _ = Arguments.valid("prefixes", () -> InstanceKeyRules.requirePrefixes(granted));
        OwnKey key = own.isPresent() ? own.get() : create(name, member);
        MembersProto.Call.Builder call = MembersProto.Call.newBuilder();
        call.getRegisterInstanceBuilder()
                .setName(name)
                .setKey(Members.bytes(key.key()))
                .setProof(ByteString.copyFrom(key.proof().toBytes()))
                .addAllPrefixes(granted);
        return calls.sendRevoking(
                caller,
                keys.operatorFor(name),
                Operation.of(Members.MODULE, call.build()),
                done -> new Registered(
                        true,
                        name,
                        key.key().address(),
                        Optional.of(done.height()),
                        Optional.of(done.id()),
                        warnings(member, granted)));
    }

    /** What the applications have to say about these prefixes. */
    private Optional<List<String>> warnings(Member member, List<String> prefixes) {
        List<String> others = new Members(node.blocks().state())
                .all().stream()
                        .map(Member::getName)
                        .filter(name -> !name.equals(member.getName()))
                        .toList();
        List<String> warnings = Applications.libraries().stream()
                .flatMap(library -> prefixes.stream().flatMap(prefix -> library.warnOfPrefix(prefix, others).stream()))
                .toList();
        return warnings.isEmpty() ? Optional.empty() : Optional.of(warnings);
    }

    /**
     * Lets this node sign the writes of a registered instance. Unless it has the instance's key, it registers a delegate with the
     * same prefixes (rpc-access.md, One token at several nodes).
     *
     * @param prefixes those that the instance is expected to have
     */
    CompletableFuture<RpcAnswer<Registered>> delegate(String name, Optional<List<String>> prefixes, Caller caller)
            throws RpcException {
        var _ = operatorsMember(name);
        MemberInstance original = MemberInstance.find(node.blocks().state(), name)
                .orElseThrow(() -> SignedCalls.refused(
                        NodeReason.NOT_REGISTERED.name(),
                        "instance \"" + name + "\" is not registered: register it with its prefixes first ("
                                + MemberInstance.registerCommand(name, false, Stream.of("PREFIX")) + ")"));
        requireActiveWith(name, original, prefixes);
        if (keys.find(name, original.key()).isPresent()) {
            return confirm(name, original, caller);
        }
        String delegate = MemberInstance.delegateName(name, node.nodeKey().publicKey());
        boolean isCurrent = MemberInstance.find(node.blocks().state(), delegate)
                .filter(known -> !known.revoked() && known.prefixes().equals(original.prefixes()))
                .flatMap(known -> keys.find(delegate, known.key()))
                .isPresent();
        return register(delegate, Optional.empty(), Optional.of(original.prefixes()), !isCurrent, caller);
    }

    /** An earlier registration is confirmed only once its block is durable. */
    private CompletableFuture<RpcAnswer<Registered>> confirm(String name, MemberInstance known, Caller caller) {
        return reads.read(
                ReadOptions.from(
                        node.blocks().head().orElseThrow().block().header().height()),
                caller,
                (state, asOf) ->
                        new Registered(true, name, known.key(), Optional.empty(), Optional.empty(), Optional.empty()));
    }

    CompletableFuture<RpcAnswer<Revoked>> revoke(String name, Caller caller) throws RpcException {
        var _ = operatorsMember(name);
        return calls.sendRevoking(
                caller,
                keys.operatorFor(name),
                InstanceKeyRules.revoke(name),
                done -> new Revoked(name, done.height(), done.id()));
    }

    /** Refuses what the chain would refuse, before a key file is created for it. */
    private Member operatorsMember(String name) throws RpcException {
        // This comes first, because quorate inspect has no operator key, and adding one would not help.
        SignedCalls.requireRunning(node);
        Sender operator =
                new Members(node.blocks().state()).sender(keys.operatorFor(name).publicKey());
        if (!operator.has(Role.OPERATOR)) {
            throw SignedCalls.refused(
                    MemberFailures.NOT_AN_OPERATOR.code(),
                    "this node's key " + operator.address()
                            + " is not an active operator key: use a node of your member, or let its owner add the key");
        }
        Member member = operator.active().orElseThrow().member();
        if (!operator.owns(name)) {
            throw SignedCalls.refused(
                    MemberFailures.FOREIGN_NAME.code(),
                    "instance \"" + name + "\" is not in the namespace of this node's member, " + member.getName()
                            + ": use a node of its own member; if your organisation runs both members, see quorate member adopt");
        }
        return member;
    }

    private void requireSame(
            String name, MemberInstance known, Optional<PublicKey> own, Optional<List<String>> prefixes)
            throws RpcException {
        requireActiveWith(name, known, prefixes);
        if (own.isPresent() && !own.get().equals(known.key())) {
            throw taken(name, "has another key");
        }
        if (own.isEmpty() && keys.find(name, known.key()).isEmpty()) {
            throw RpcError.of(
                            ErrorCode.TRANSACTION_REFUSED,
                            "instance \"" + name + "\" has a key that this node does not have: to write as it at this"
                                    + " node too, pass delegate (quorate instance register --delegate); to replace that"
                                    + " key, which stops whoever uses it, pass newKey (--new-key)")
                    .with("code", RejectionCode.INSTANCE_TAKEN.name())
                    .with("keyElsewhere", true)
                    .asException();
        }
    }

    private static void requireActiveWith(String name, MemberInstance known, Optional<List<String>> prefixes)
            throws RpcException {
        if (known.revoked()) {
            throw taken(name, "is revoked");
        }
        if (prefixes.filter(asked -> !new HashSet<>(asked).equals(new HashSet<>(known.prefixes())))
                .isPresent()) {
            Stream<String> all = Stream.concat(known.prefixes().stream(), prefixes.orElseThrow().stream());
            throw SignedCalls.refused(
                    RejectionCode.INSTANCE_TAKEN.name(),
                    "instance \"" + name + "\" has other prefixes, which only change with its key: omit the prefixes to"
                            + " keep those that it has, or pass newKey and all that it needs ("
                            + MemberInstance.registerCommand(name, true, all) + ")");
        }
    }

    private static RpcException taken(String name, String problem) {
        return SignedCalls.refused(
                RejectionCode.INSTANCE_TAKEN.name(),
                "instance \"" + name + "\" " + problem
                        + ": to give it a new key, pass newKey (quorate instance register --new-key)");
    }

    private OwnKey create(String name, Member member) throws RpcException {
        Members members = new Members(node.blocks().state());
        Signer signer = keys.unregistered(name, key -> members.sender(key) instanceof Sender.Unknown)
                .orElseThrow(() -> SignedCalls.refused(
                        RejectionCode.TOO_MANY_INSTANCES.name(), "this node's instance key limit is reached"));
        ByteString proof = KeyPossession.prove(signer, member.getName(), Members.key(member.getOwner()), Role.INSTANCE);
        return new OwnKey(signer.publicKey(), Bytes.of(proof.toByteArray()));
    }
}
