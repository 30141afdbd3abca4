package io.quorate.chain.module;

import io.quorate.crypto.signature.PublicKey;
import java.util.Optional;

/**
 * Whose an entry is, and whose quota counts it (members.md, Names): the member's in whose namespace its name lies,
 * whichever of that member's keys wrote it. Outside all namespaces, which only an open chain permits, it is the key's.
 *
 * @param key the key that wrote the entry
 * @param member empty for a guest's entry
 */
public record Holder(PublicKey key, Optional<String> member) {
    /** The holder of an entry that the sender writes under a name. Check {@link CallContext#mayWrite} first. */
    public static Holder of(CallContext context, String name) {
        return new Holder(context.sender(), context.member().filter(member -> name.startsWith(idOf(member))));
    }

    /** Reads the fields of a stored entry, where the empty string stands for no member. */
    public static Holder stored(byte[] key, String member) {
        return new Holder(PublicKey.of(key), Optional.of(member).filter(name -> !name.isEmpty()));
    }

    /** The {@link #id} of a member. The slash keeps it apart from every key. */
    public static String idOf(String member) {
        return member + "/";
    }

    /** A key for a table of usage, the same for all keys of a member: {@code member/}, or a guest's key in hex. */
    public String id() {
        return member.map(Holder::idOf).orElseGet(key::toHex);
    }
}
