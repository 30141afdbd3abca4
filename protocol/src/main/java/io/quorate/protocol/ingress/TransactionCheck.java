package io.quorate.protocol.ingress;

import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.util.Optional;

/**
 * The checks of a transaction against the last final state (consensus.md, Admission). Implementations are thread-safe.
 */
public interface TransactionCheck {
    /** Refuses nothing, so that only signatures are checked. Each key counts as a member of its own. */
    TransactionCheck NONE = new TransactionCheck() {
        @Override
        public Optional<Rejection> checkInclusion(Transaction transaction, BlockTime now) {
            return Optional.empty();
        }

        @Override
        public Optional<Share> share(Transaction transaction) {
            return Optional.of(new Share(transaction.sender().toHex(), Share.Kind.GENERAL));
        }

        @Override
        public Optional<Rejection> checkAdmission(Transaction transaction) {
            return Optional.empty();
        }
    };

    /**
     * Checks what does not depend on the signature, such as the expiry and the sender's right. This is cheap, so it
     * comes before the signature is checked.
     *
     * @param now this node's clock
     */
    Optional<Rejection> checkInclusion(Transaction transaction, BlockTime now);

    /**
     * Returns the share of the transaction's sender, or nothing if that is no active key of a member. This is cheap,
     * and does not check the signature.
     */
    Optional<Share> share(Transaction transaction);

    /**
     * Decodes the operations and runs their modules' checks, to decide whether the transaction may be pooled and
     * forwarded. This may take milliseconds, so it comes last, and never runs on the replica's thread.
     */
    Optional<Rejection> checkAdmission(Transaction transaction);
}
