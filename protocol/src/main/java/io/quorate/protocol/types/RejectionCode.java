package io.quorate.protocol.types;

/**
 * Why a node rejects a transaction or a query, whichever modules it calls. Clients match on the names, which never
 * change.
 */
public enum RejectionCode implements Rejection.Code {
    EXPIRED("its expiry has passed"),
    EXPIRY_TOO_FAR("its expiry is more than an hour ahead"),
    ALREADY_EXECUTED("it has executed before"),
    TOO_LONG("it exceeds the size limit; split it"),
    MEMPOOL_FULL("the mempool is full, or its backlog exceeds two seconds of throughput; retry in a few seconds"),
    TOO_MANY_PENDING("the sender has too many pending transactions; wait until some are final"),
    BUDGET_EXHAUSTED(
            "the member has used up its storage budget; every node refuses it until data.retryAfterMillis have passed"),
    DISK_FULL(
            "the node's disk is nearly full, so it admits only governance, revocations and evidence; use another node"),
    OVERLOADED("the node is overloaded or catching up; retry shortly, or use another node"),
    LEFT_BEHIND("the node cannot catch up; use another node"),
    UPGRADE_REQUIRED("the node lacks an upgrade; use another node"),
    STOPPED("the node has stopped; use another node"),
    INSTANCE_TAKEN("the instance is registered under another key; ask for a new key to replace that one"),
    TOO_MANY_INSTANCES("the node holds the maximum number of instance keys; let the instance keep its own key"),
    MALFORMED_QUERY("the query cannot be decoded, or its module finds it malformed"),
    VERIFICATION_ERROR("verifying it caused an internal error; use another node"),
    INTERNAL("checking or executing it caused an internal error; see the node's log");

    private final String meaning;

    RejectionCode(String meaning) {
        this.meaning = meaning;
    }

    /** The cause, and what the sender can do. */
    public String meaning() {
        return meaning;
    }
}
