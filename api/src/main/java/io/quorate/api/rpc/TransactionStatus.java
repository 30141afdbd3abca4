package io.quorate.api.rpc;

/** What a node knows about a transaction (consistency.md, Transactions). */
public enum TransactionStatus {
    EXECUTED,
    PENDING,
    EXPIRED,
    UNKNOWN
}
