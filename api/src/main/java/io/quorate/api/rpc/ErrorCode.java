package io.quorate.api.rpc;

/** The error codes of JSON-RPC 2.0, followed by the node's own. Their numbers never change. */
public enum ErrorCode {
    /** The body is not JSON, or not within the limits of JSON here. */
    PARSE_ERROR(-32700, "the body is not JSON, or not within the limits of JSON here"),
    /** The JSON is no JSON-RPC 2.0 request, or a batch is empty or too long. */
    INVALID_REQUEST(-32600, "the JSON is no request of JSON-RPC 2.0, or a batch is empty or too long"),
    /** There is no method of this name. */
    METHOD_NOT_FOUND(-32601, "no such method"),
    /** A parameter is missing, unknown, or of the wrong type or range; {@code data.parameter} names it. */
    INVALID_PARAMS(-32602, "a parameter is missing, unknown, or of the wrong type or range; data.parameter names it"),
    /** An unexpected exception in the node, which is in its log. */
    INTERNAL_ERROR(-32603, "a fault of the node; its log says more"),
    /** The transaction is final but failed: {@code data} has the ledger's {@code code}, {@code txId} and {@code height}. */
    TRANSACTION_FAILED(-32000, "the transaction is final, and failed; data.code is the ledger's code"),
    /** The mempool refused the transaction: {@code data} has {@code code} and {@code txId}. */
    TRANSACTION_REFUSED(-32001, "the transaction was not taken into the pool; data.code says why"),
    /**
     * The transaction was not final within the timeout, but may still become final. {@code data.txId} is its id. If the node
     * signed it, {@code data.expiryMillis} is the block time until which it can become final.
     */
    NOT_FINAL_IN_TIME(
            -32002,
            "not final in time; it may still become final; data.txId names it, data.expiryMillis is the block time until"
                    + " which it may, where the node signed it"),
    /** The block, transaction, certificate, decision, instance or key does not exist. */
    NOT_FOUND(-32003, "no such block, transaction, certificate, decision, instance or key"),
    /** The instance has reached its votes per minute; {@code data.retryAfterMillis} is the time until its next vote. */
    RATE_LIMITED(-32004, "too many votes of one instance; data.retryAfterMillis says when again"),
    /** The node has more calls than it can serve; the client should try again later. */
    OVERLOADED(-32005, "the node has more calls than it can serve; try again later"),
    /** This node's keystore has no key for the instance. Register it here, or vote where it was registered. */
    NO_INSTANCE_KEY(-32006, "this node has no key of that instance; data.code says whether it is registered elsewhere"),
    /** The method signs with the node's keys or changes the node, and this caller may not run it; the message says what to do. */
    UNSAFE_METHOD(-32007, "the method acts with the node's keys, and the caller does not show to be its operator"),
    /** A ballot may not be revealed yet; {@code data.waitMillis} is the remaining time. */
    TOO_EARLY(-32008, "commits are still taken: a value revealed now would be public too soon; data.waitMillis"),
    /** Subscriptions need a WebSocket. */
    NO_SOCKET(-32009, "subscriptions need a WebSocket"),
    /** This connection, or the node, has reached its maximum number of subscriptions. */
    TOO_MANY_SUBSCRIPTIONS(-32010, "as many subscriptions as one connection, or the node, may have"),
    /** A disk operation failed; the message says what to do. */
    STORAGE_FAILED(-32011, "the disk did not do what was asked; the message says what to do"),
    /** The node lacks a state that is as recent as the read requires. Another node may have one. */
    STALE(-32012, "the node's state is not as recent as the read requires; ask another node");

    private final int number;
    private final String meaning;

    ErrorCode(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    /** The number in the JSON error object. */
    public int number() {
        return number;
    }

    /** The general description in the OpenRPC document. */
    public String meaning() {
        return meaning;
    }
}
