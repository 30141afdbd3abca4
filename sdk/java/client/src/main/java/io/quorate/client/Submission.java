package io.quorate.client;

import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.Optional;

/**
 * The status of a transaction, as reported by a node: executed, pending, expired or unknown. Only after {@link Expired}
 * is it safe to sign the same operations again. A Byzantine node can report that falsely: unless you trust the node,
 * verify a receipt first.
 */
public sealed interface Submission {
    TransactionId id();

    /** Why the leaders have left the transaction out of their blocks, if the node has seen them do so. */
    default Optional<String> leftOut() {
        return Optional.empty();
    }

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
    record Pending(TransactionId id, Optional<String> leftOut) implements Submission {
        /** A transaction that is not known to have been left out. */
        public Pending(TransactionId id) {
            this(id, Optional.empty());
        }
    }

    /** The transaction was not executed before its expiry, and never will be. */
    record Expired(TransactionId id, Optional<String> leftOut) implements Submission {
        /** A transaction that is not known to have been left out. */
        public Expired(TransactionId id) {
            this(id, Optional.empty());
        }
    }

    /**
     * The nodes cannot tell, as they lack the blocks of that time or the transaction's expiry. It may have executed.
     */
    record Unknown(TransactionId id) implements Submission {}
}
