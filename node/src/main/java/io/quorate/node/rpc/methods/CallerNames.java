package io.quorate.node.rpc.methods;

import io.quorate.chain.members.Members;
import io.quorate.chain.module.Names;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.runtime.NodeService;
import java.util.Optional;

/**
 * Completes the names in a call with the node's member (members.md, Names). Thread-safe.
 *
 * @param operator the key that the node signs with
 * @param writersMember the member that takes the place of the node's
 */
public record CallerNames(NodeService node, PublicKey operator, Optional<String> writersMember) {
    public CallerNames(NodeService node, PublicKey operator) {
        this(node, operator, Optional.empty());
    }

    /** The names of one caller. A token that writes as an instance means the names of that instance's member. */
    public CallerNames of(Caller caller) {
        return new CallerNames(node, operator, caller.rights().writer().flatMap(Names::member));
    }

    /** The full name. On a node of no member it is the given one. */
    public String complete(String name) {
        return isShort(name) ? Names.complete(member(), name) : name;
    }

    /**
     * Like {@link #complete}.
     *
     * @throws RpcException if the name remains short, so that nothing on this chain can have it
     */
    public String require(String parameter, String name) throws RpcException {
        String full = complete(name);
        if (isShort(full)) {
            throw Arguments.invalid(
                    parameter, "must be MEMBER/NAME: this node has no member's operator key to complete it with");
        }
        return full;
    }

    private static boolean isShort(String name) {
        return Names.member(name).isEmpty();
    }

    /** The caller's member, if it has one. A revoked key still tells which member is meant. */
    public Optional<String> member() {
        return writersMember.or(() -> new TableReader(node.blocks().state())
                .get(Members.KEYS, operator.address().toHex())
                .map(MembersProto.Key::getMember));
    }
}
