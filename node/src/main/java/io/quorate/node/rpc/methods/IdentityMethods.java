package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import java.util.List;
import java.util.Optional;

/** The method {@code system.identity}, by which a client learns its namespace. */
record IdentityMethods(NodeService node, PublicKey operator) {
    @RpcFunction(value = "system.identity", scope = Scope.READ, forLogTokens = true)
    @Doc("The member that a key belongs to and what it may write, in this node's newest state, however old that is.")
    Identity identity(
            @Doc(
                            "the key or its address; default: this node's operator key, or for a token that writes for another member the key of its instance")
                    Optional<PublicKey> publicKey,
            Arguments call) {
        Sender sender = new Members(node.blocks().state()).sender(publicKey.orElseGet(() -> callersKey(call.caller())));
        Optional<Member> member = sender instanceof Sender.Revoked revoked
                ? Optional.of(revoked.member())
                : sender.active().map(Sender.Active::member);
        Optional<MembersProto.Key> key = sender.active().map(Sender.Active::key);
        return new Identity(
                node.genesis().development(),
                sender.address(),
                member.map(Member::getName),
                member.map(found -> Members.key(found.getOwner())),
                sender.has(Role.OPERATOR),
                key.map(MembersProto.Key::getInstance).filter(name -> !name.isEmpty()),
                key.<List<String>>map(MembersProto.Key::getPrefixesList).orElse(List.of()),
                sender instanceof Sender.Revoked);
    }

    private PublicKey callersKey(Caller caller) {
        CallerNames names = new CallerNames(node, operator);
        return caller.rights()
                .writer()
                .filter(instance -> !names.of(caller).member().equals(names.member()))
                .flatMap(instance -> MemberInstance.find(node.blocks().state(), instance))
                .map(MemberInstance::key)
                .orElse(operator);
    }
}
