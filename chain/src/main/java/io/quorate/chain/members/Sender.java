package io.quorate.chain.members;

import io.quorate.chain.module.Names;
import io.quorate.chain.proto.MembersProto.Key;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.PublicKey;
import java.util.Optional;

/** What a state knows about a key. */
public sealed interface Sender {
    /** The address of the key. */
    PublicKey address();

    /** No member has ever had this key, so it may send no transaction. */
    record Unknown(PublicKey address) implements Sender {}

    /** The key was revoked or replaced, or its member was expelled. */
    record Revoked(PublicKey address, Member member) implements Sender {}

    /** An active key of a member. */
    record Active(PublicKey address, Member member, Key key) implements Sender {}

    /** The key, if it is active. */
    default Optional<Active> active() {
        return this instanceof Active active ? Optional.of(active) : Optional.empty();
    }

    /** Whether the key is active and has this role. */
    default boolean has(Role role) {
        return this instanceof Active active && active.key().getRolesList().contains(role);
    }

    /** Whether a name is in the namespace of this key's member, and the key may write it there. */
    default boolean owns(String name) {
        return this instanceof Active active
                && Names.member(name).filter(active.member().getName()::equals).isPresent()
                && (has(Role.OPERATOR)
                        || active.key().getPrefixesList().stream().anyMatch(Names.local(name)::startsWith));
    }
}
