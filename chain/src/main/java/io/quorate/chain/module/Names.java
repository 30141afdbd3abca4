package io.quorate.chain.module;

import java.util.Optional;

/** The syntax of names in a member's namespace: {@code member/name}. */
public final class Names {
    private Names() {}

    /** The full name of a name in a member's namespace. */
    public static String of(String member, String name) {
        return member + "/" + name;
    }

    /** A name without a slash in the member's namespace, if there is a member; any other name as it is. */
    public static String complete(Optional<String> member, String name) {
        return name.indexOf('/') < 0 ? member.map(own -> of(own, name)).orElse(name) : name;
    }

    /** What precedes the first slash; empty if the name has none. */
    public static Optional<String> member(String name) {
        int slash = name.indexOf('/');
        return slash < 0 ? Optional.empty() : Optional.of(name.substring(0, slash));
    }

    /** What follows the first slash; the whole name if it has none. */
    public static String local(String name) {
        return name.substring(name.indexOf('/') + 1);
    }

    /**
     * Requires two {@linkplain Identifiers#require identifiers} with a slash between them, and returns the name.
     *
     * @param what the subject of the error's sentence, such as "an instance"
     * @throws IllegalArgumentException if the name is anything else
     */
    public static String requireFull(String what, String name) {
        Identifiers.require(
                "the member of " + what,
                member(name).orElseThrow(() -> new IllegalArgumentException(what + " needs a full name: member/name")));
        Identifiers.require("the name of " + what, local(name));
        return name;
    }
}
