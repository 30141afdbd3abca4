package io.quorate.api.rpc;

/** The error codes of JSON-RPC 2.0, followed by the node's own. Their numbers never change. */
public enum ErrorCode {
    /** The body is invalid JSON, or exceeds the parser's limits. */
    PARSE_ERROR(-32700, "the body is invalid JSON or exceeds the parser's limits"),
    /** The JSON is not a JSON-RPC 2.0 request, or a batch is empty or too long. */
    INVALID_REQUEST(-32600, "invalid JSON-RPC 2.0 request, or an empty or oversized batch"),
    /** There is no method of this name. */
    METHOD_NOT_FOUND(-32601, "method not found"),
    /** A parameter is missing, unknown, or of the wrong type or range; {@code data.parameter} names it. */
    INVALID_PARAMS(-32602, "a parameter is missing, unknown, or of the wrong type or range; data.parameter names it"),
    /** An unexpected exception in the node, which is in its log. */
    INTERNAL_ERROR(-32603, "internal error; see the node's log"),
    /**
     * The transaction is final but failed: {@code data} has the ledger's {@code code}, {@code txId} and {@code height}.
     */
    TRANSACTION_FAILED(-32000, "the transaction is final but failed; data.code is the failure code, data.txId its id"),
    /** The mempool refused the transaction: {@code data} has {@code code} and {@code txId}. */
    TRANSACTION_REFUSED(
            -32001,
            "the mempool rejected the transaction; data.code is the reason, and data.retryAfterMillis the time until it ends, if that is known"),
    /**
     * The transaction was not final within the timeout, but may still become final. {@code data.txId} is its id. If the
     * node signed it, {@code data.expiryMillis} is the block time until which it can become final.
     */
    NOT_FINAL_IN_TIME(
            -32002,
            "timed out waiting for finality; the transaction may still be finalized; data.txId is its"
                    + " id, and data.expiryMillis its expiry if the node signed it; data.leftOut says why the leaders"
                    + " have dropped or delayed it, if the node knows"),
    /** The block, transaction, certificate, decision, instance or key does not exist. */
    NOT_FOUND(
            -32003,
            "no such block, transaction, certificate, decision, instance or key. If chain.receipt cannot prove"
                    + " a transaction absent, data.code is EXECUTED (in a pruned block), TOO_EARLY or TOO_LATE"),
    /** The instance has reached its votes per minute; {@code data.retryAfterMillis} is the time until its next vote. */
    RATE_LIMITED(-32004, "the instance exceeded its vote rate limit; retry after data.retryAfterMillis"),
    /** The node is overloaded; the client should retry later. */
    OVERLOADED(-32005, "the node is overloaded, or the response is too long; retry later, or ask for less"),
    /** This node's keystore has no key for the instance. Register it here, or vote where it was registered. */
    NO_INSTANCE_KEY(
            -32006,
            "this node has no key for the instance or the private log; data.code is NOT_REGISTERED, NOT_OWNER, OTHER_MEMBER, NOT_A_READER or NO_READER_KEY"),
    /** The caller lacks the method's scope; {@code data.scope} names it. */
    PERMISSION_DENIED(-32007, "permission denied: the caller needs a token with the scope in data.scope"),
    /** A ballot may not be revealed yet; {@code data.waitMillis} is the remaining time. */
    TOO_EARLY(
            -32008,
            "the commit phase is still open, so a reveal would disclose the vote early; retry after data.waitMillis"),
    /** Subscriptions need a WebSocket. */
    WEBSOCKET_REQUIRED(-32009, "subscriptions require a WebSocket"),
    /** This connection, or the node, has reached its maximum number of subscriptions. */
    TOO_MANY_SUBSCRIPTIONS(-32010, "subscription limit of the connection or node reached"),
    /** A disk operation failed; the message says what to do. */
    STORAGE_FAILED(-32011, "a disk operation failed, or stored data is damaged; try another node"),
    /** The node lacks a state that is as recent as the read requires. Another node may have one. */
    STALE(-32012, "the node's state is too old for this read; try another node"),
    /** The URL names another chain than the node's, which is {@code data.chainId}. The call had no effect. */
    CHAIN_MISMATCH(-32013, "chainId in the URL is not the node's chain, which is data.chainId; the call had no effect");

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
