package io.quorate.apps.abci.core;

import io.quorate.apps.abci.proto.AbciProto.TxResult;

/** The answer to a transaction that a user has sent. */
public sealed interface TxAdmission {
    /** The application has checked it. With the code 0, a transaction that was sent for execution is in the pool. */
    record Checked(TxResult result) implements TxAdmission {}

    /** It is in the pool already, or has been executed successfully. */
    record Duplicate() implements TxAdmission {}

    /** It is longer than this number of bytes. */
    record TooLarge(long maxBytes) implements TxAdmission {}

    /** It wants more than this gas, which is the limit of a block. */
    record TooMuchGas(long maxGas) implements TxAdmission {}

    /** The pool has no room. A later attempt may succeed. */
    record PoolFull() implements TxAdmission {}

    /** The adapter takes no transactions now. Another member's may. */
    record Unavailable(AdapterFinding reason) implements TxAdmission {}
}
