package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.TransactionStatus;
import io.quorate.chain.window.TransactionWindow;
import io.quorate.network.memory.BoundedMap;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * Determines the status of a transaction that is in none of the node's blocks (consistency.md, Transactions).
 * Thread-safe.
 */
final class TransactionLookup {
    /** Beyond this number the oldest expiry is evicted, and the caller has to supply it. */
    private static final int MAX_CACHED_EXPIRIES = 16_384;

    private final NodeService node;
    private final Map<TransactionId, BlockTime> expiries =
            Collections.synchronizedMap(BoundedMap.fifo(MAX_CACHED_EXPIRIES));
    private final Semaphore scanPermit;

    record Finding(TransactionStatus status, String reason) {}

    /** @param scanPermit held while the transaction ids of an hour are read */
    TransactionLookup(NodeService node, Semaphore scanPermit) {
        this.node = node;
        this.scanPermit = scanPermit;
    }

    /** Remembers the expiry of a transaction whose sender will ask again. */
    void remember(TransactionId id, BlockTime expiry) {
        expiries.put(id, expiry);
    }

    /** The expiry of a transaction that was submitted here, or that some call has found in the mempool. */
    Optional<BlockTime> expiry(TransactionId id) {
        BlockTime remembered = expiries.get(id);
        if (remembered != null) {
            return Optional.of(remembered);
        }
        Optional<BlockTime> pending = node.pending().stream()
                .filter(transaction -> transaction.id().equals(id))
                .findFirst()
                .map(Transaction::expiry);
        // Whoever was told that it is pending must learn that it has expired, when the mempool has dropped it.
        pending.ifPresent(expiry -> remember(id, expiry));
        return pending;
    }

    /**
     * The status as of a snapshot. The caller has searched the blocks after it took the snapshot.
     *
     * @param now the time of the snapshot's block
     */
    Finding find(TransactionId id, Optional<BlockTime> expiry, ReadableState state, BlockTime now) {
        Finding pruned = new Finding(
                TransactionStatus.EXECUTED,
                "it was executed in a block that this node does not have: an archive node has its result");
        if (TransactionWindow.contains(state, id)) {
            return pruned;
        }
        if (expiry.isEmpty()) {
            return new Finding(
                    TransactionStatus.UNKNOWN,
                    "not found in the blocks from height " + node.blocks().oldest()
                            + ", and its expiry is unknown: specify the expiry for a more precise status");
        }
        if (!now.isAfter(expiry.get())) {
            return pending(expiry.get());
        }
        if (!hasAllBlocksFor(expiry.get())) {
            if (scan(state, id)) {
                return pruned;
            }
            if (!TransactionWindow.covers(state, expiry.get())) {
                return new Finding(
                        TransactionStatus.UNKNOWN,
                        "it has expired, but may have executed in a block that this node does not have:"
                                + " query an archive node");
            }
        }
        return new Finding(TransactionStatus.EXPIRED, "it expired without being executed");
    }

    static Finding pending(BlockTime expiry) {
        return new Finding(TransactionStatus.PENDING, "it may execute until " + Instant.ofEpochMilli(expiry.millis()));
    }

    /** Whether the node has every block in which a transaction with this expiry could execute. */
    private boolean hasAllBlocksFor(BlockTime expiry) {
        Height oldest = node.blocks().oldest();
        // A restarted chain inherits the effects of blocks that it never had.
        return (oldest.equals(Height.ZERO) && node.genesis().restart().isEmpty())
                || node.blocks()
                        .header(oldest)
                        .filter(first -> expiry.isAfter(first.time().plus(Transaction.MAX_LIFETIME)))
                        .isPresent();
    }

    private boolean scan(ReadableState state, TransactionId id) {
        scanPermit.acquireUninterruptibly();
        try {
            return TransactionWindow.findListed(state, Set.of(id)).isPresent();
        } finally {
            scanPermit.release();
        }
    }
}
