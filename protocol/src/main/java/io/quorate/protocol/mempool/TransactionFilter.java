package io.quorate.protocol.mempool;

import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Checks transactions against the last final state, outside the replica. It is safe on any thread that may read the
 * store.
 *
 * @param store the finalized chain
 * @param diskLow whether the node has reached its disk reserve
 */
public record TransactionFilter(Application application, BlockStore store, BooleanSupplier diskLow)
        implements TransactionCheck {
    private static final Rejection DISK_FULL = new Rejection(
            RejectionCode.DISK_FULL,
            "this node's disk is nearly full, so it admits only owner requests, declarations of readiness, revocations"
                    + " and evidence: use another node, and notify the operator");

    /** A filter for a node whose disk never fills. */
    public TransactionFilter(Application application, BlockStore store) {
        this(application, store, () -> false);
    }

    /** Whether a transaction is in a finalized block. False if that block is pruned or unreadable. */
    public boolean isFinalized(TransactionId id) {
        return BlockStore.ifReadable(() -> store.locate(id)).isPresent();
    }

    /** Returns nothing for a transaction of another chain, which the verifier rejects as that. */
    @Override
    public Optional<Rejection> checkInclusion(Transaction transaction, BlockTime now) {
        return store.head()
                .map(head -> head.block().header())
                .filter(head -> head.chain().equals(transaction.chain()))
                .flatMap(head -> application
                        .checkInclusion(store.state(), BlockTime.max(head.time(), now), transaction)
                        .or(() -> checkDiskReserve(transaction)));
    }

    private Optional<Rejection> checkDiskReserve(Transaction transaction) {
        return diskLow.getAsBoolean() && share(transaction).filter(Share::lane).isEmpty()
                ? Optional.of(DISK_FULL)
                : Optional.empty();
    }

    @Override
    public Optional<Share> share(Transaction transaction) {
        return application.share(store.state(), transaction);
    }

    @Override
    public Optional<Rejection> checkAdmission(Transaction transaction) {
        // The time is read first. It is then never later than the state, so no reveal is published early.
        BlockTime last = store.head().orElseThrow().block().header().time();
        return store.read(state -> application
                .checkAdmission(readingAhead(state), last, transaction)
                .map(rejection -> application.unsupported(state).orElse(rejection)));
    }

    /**
     * Reads each key from the newest state too, which caches it for execution. A snapshot fills no cache, but finds the
     * cached entry, so the disk is read once.
     */
    private ReadableState readingAhead(ReadableState snapshot) {
        return key -> {
            var unused = store.state().get(key);
            return snapshot.get(key);
        };
    }
}
