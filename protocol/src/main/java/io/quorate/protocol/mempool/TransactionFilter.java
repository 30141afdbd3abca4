package io.quorate.protocol.mempool;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;

/**
 * Decides which transactions are not worth a signature check. It is safe on any thread that may read the store.
 *
 * @param store the finalized chain
 */
public record TransactionFilter(Application application, BlockStore store) {
    /** Whether a transaction is in a finalized block. False if that block is pruned or unreadable. */
    public boolean isFinalized(TransactionId id) {
        return BlockStore.ifReadable(() -> store.locate(id)).isPresent();
    }

    /**
     * Whether a transaction from an untrusted peer is dropped unverified. The peer is not penalized.
     *
     * @param now this node's clock
     * @param diskLow whether the remaining disk space is reserved for trusted senders
     */
    public boolean dropsUntrusted(Transaction transaction, BlockTime now, boolean diskLow) {
        return diskLow || application.isFutile(transaction, now) || isFinalized(transaction.id());
    }
}
