package io.quorate.protocol.mempool;

import io.quorate.protocol.types.Rejection;

/** The result of adding a transaction to a mempool. */
public sealed interface Admission {
    /** The transaction was added. */
    record Added() implements Admission {}

    /** A transaction with the same id was pending already; nothing changed. */
    record Known() implements Admission {}

    /** The mempool has no room for the transaction. */
    record Rejected(Rejection rejection) implements Admission {}
}
