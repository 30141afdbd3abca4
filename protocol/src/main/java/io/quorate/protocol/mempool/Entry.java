package io.quorate.protocol.mempool;

import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import java.util.Optional;

/**
 * A pending transaction.
 *
 * @param viewNumber the view in which it was added
 * @param from the peer that sent it; empty for a client of this node
 * @param number its position in the order of arrival
 */
record Entry(
        Verified<Transaction> verified,
        Share share,
        long viewNumber,
        boolean accusation,
        Optional<PeerId> from,
        long number) {
    /** A member's transaction costs as much as an operation for each so many bytes. */
    private static final int BYTES_PER_OPERATION = 256;

    Transaction transaction() {
        return verified.value();
    }

    boolean isOfMember() {
        return !share.member().isEmpty();
    }

    boolean isInLane() {
        return isOfMember() && share.lane();
    }

    /** What it takes of a block, in operations. Neither long nor empty transactions give a member more than its share. */
    long cost() {
        int operations = transaction().operations().size();
        return isOfMember() ? Math.max(operations, 1 + transaction().size() / BYTES_PER_OPERATION) : operations;
    }
}
