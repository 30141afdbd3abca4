package io.quorate.protocol.mempool;

import io.quorate.protocol.types.RefusalCode;

/** The result of adding a transaction to a mempool. */
public sealed interface Admission {
    /** The transaction was added. */
    record Added() implements Admission {}

    /** A transaction with the same id was pending already; nothing changed. */
    record Known() implements Admission {}

    /** The transaction was refused: a stable code, and a message for people. */
    record Refused(String code, String message) implements Admission {
        /** The code if the mempool is full. */
        public static final String MEMPOOL_FULL = RefusalCode.MEMPOOL_FULL.name();

        /** The code if the sender has too many pending transactions. */
        public static final String SENDER_SHARE = RefusalCode.SENDER_SHARE.name();
    }
}
