package io.quorate.api.rpc;

/**
 * Classifies RPC methods by whether a client may retry them. A method's kind follows from its {@code @RpcFunction}.
 * Clients have it compiled in, and never ask a node, which could lie to have a write repeated.
 */
public enum MethodKind {
    /** Reads the state, and takes {@code minHeight} and {@code consistency}. */
    READ,
    /** Changes nothing, and is answered however stale the node is. */
    QUERY,
    /** Submits a transaction or statement that the client signed, which executes at most once. */
    SUBMIT,
    /** Makes the node sign a transaction: a second call would sign a second one. */
    SIGNED_WRITE,
    /** Changes the node itself, or is not known to the client. */
    OTHER;

    /** Whether a call may be repeated although it may have taken effect. */
    public boolean isIdempotent() {
        return this == READ || this == QUERY || this == SUBMIT;
    }

    /** Whether a call sends a transaction. */
    public boolean isWrite() {
        return this == SUBMIT || this == SIGNED_WRITE;
    }
}
