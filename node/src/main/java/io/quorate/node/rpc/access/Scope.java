package io.quorate.node.rpc.access;

import java.util.Locale;

/** The right that an RPC method needs. */
public enum Scope {
    /** Reads and subscribes. Every other scope includes it, but those for logs only for {@linkplain Rights#isLimitedToLogs their logs}. */
    READ,
    /** Has the node relay signed statements of a policy's people. It is all that a session may do besides reading. */
    RELAY,
    /** Submits what the caller has signed itself. It includes {@link #RELAY}. */
    SUBMIT,
    /** Makes the node sign as the instances that the call's {@code instanceId} members name. */
    VOTE,
    /** Makes the node sign appends to exactly the logs that the token names, as the one instance that it names. */
    APPEND,
    /** Makes the node sign writes as the one instance that the token names, within that instance's prefixes. It includes {@link #APPEND}. */
    WRITE,
    /** Makes the node sign calls of exactly the modules that the token names, as the one instance that it names. */
    CALL,
    /** Makes the node state digests with its operator key, for the names that the token lists, and nothing else. */
    ATTEST,
    /** Everything, such as to sign with the node's operator key, to change the node, and to manage tokens. */
    ADMIN;

    /** The name in tokens, messages and the OpenRPC document. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
