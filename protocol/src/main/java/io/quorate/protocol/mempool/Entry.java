package io.quorate.protocol.mempool;

import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.types.Transaction;

/**
 * A pending transaction.
 *
 * @param viewNumber the view in which it was added
 * @param number its position in the order of arrival
 * @param pending what send queues hold of it
 */
public record Entry(
        Verified<Transaction> verified,
        Share share,
        long viewNumber,
        boolean isEvidence,
        long number,
        PendingTransaction pending) {

    /** A transaction costs as much as an operation for each so many bytes. */
    private static final int BYTES_PER_OPERATION = 256;

    public Transaction transaction() {
        return verified.value();
    }

    boolean isPrepaid() {
        return share.kind() == Share.Kind.PREPAID;
    }

    boolean isInLane() {
        return share.lane();
    }

    /**
     * What it takes of a block, in operations. Neither long nor empty transactions give a member more than its share.
     */
    long cost() {
        return Math.max(transaction().operations().size(), 1 + transaction().size() / BYTES_PER_OPERATION);
    }
}
