package io.quorate.client;

import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;

/**
 * The status of a transaction, as reported by a node: executed, pending, expired or unknown. Only after {@link Expired}
 * is it safe to sign the same operations again. A Byzantine node can report that falsely: unless you trust the node,
 * verify a receipt first.
 */
public sealed interface Submission {
    TransactionId id();

    /** The transaction is in a finalized block. It may have failed there. */
    sealed interface Executed extends Submission {}

    /** Executed in this block, with this result. */
    record Final(TransactionId id, Height height, TransactionResult result) implements Executed {}

    /** Executed in a block that the nodes no longer have. An archive node has the result. */
    record Pruned(TransactionId id) implements Executed {}

    /**
     * The transaction is not final yet, but may become so until its expiry. {@link QuorateClient#await} continues to
     * wait.
     */
    record Pending(TransactionId id) implements Submission {}

    /** The transaction was not executed before its expiry, and never will be. */
    record Expired(TransactionId id) implements Submission {}

    /**
     * The nodes cannot tell, as they lack the blocks of that time or the transaction's expiry. It may have executed.
     */
    record Unknown(TransactionId id) implements Submission {}
}
