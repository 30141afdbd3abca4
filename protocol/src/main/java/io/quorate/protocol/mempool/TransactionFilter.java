package io.quorate.protocol.mempool;

import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Checks transactions against the last final state, outside the replica. All transactions that are checked between two
 * blocks share one view of that state, and one reading of each sender. It is safe on any thread that may read the
 * store.
 */
public final class TransactionFilter implements TransactionCheck {
    private static final Rejection DISK_FULL = new Rejection(
            RejectionCode.DISK_FULL,
            "this node's disk is nearly full, so it admits only owner requests, declarations of readiness, revocations"
                    + " and evidence: use another node, and notify the operator");

    private final Application application;
    private final BlockStore store;
    private final BooleanSupplier diskLow;
    private volatile Optional<FinalState> latest = Optional.empty();

    /** A state of the store with its checks. It may be used only while the store passes that state to a reader. */
    private record FinalState(BlockHeader head, ReadableState state, Application.Checks checks) {}

    /**
     * Creates a filter.
     *
     * @param store the finalized chain, which must have its genesis block
     * @param diskLow whether the node has reached its disk reserve
     */
    public TransactionFilter(Application application, BlockStore store, BooleanSupplier diskLow) {
        this.application = application;
        this.store = store;
        this.diskLow = diskLow;
    }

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
        return read(last -> {
            if (!last.head().chain().equals(transaction.chain())) {
                return Optional.empty();
            }
            return last.checks()
                    .checkInclusion(BlockTime.max(last.head().time(), now), transaction)
                    .or(() -> checkDiskReserve(last, transaction));
        });
    }

    private Optional<Rejection> checkDiskReserve(FinalState last, Transaction transaction) {
        return diskLow.getAsBoolean()
                        && last.checks().share(transaction).filter(Share::lane).isEmpty()
                ? Optional.of(DISK_FULL)
                : Optional.empty();
    }

    @Override
    public Optional<Share> share(Transaction transaction) {
        return read(last -> last.checks().share(transaction));
    }

    @Override
    public Optional<Rejection> checkAdmission(Transaction transaction) {
        return read(last -> last.checks()
                .checkAdmission(last.head().time(), transaction)
                .map(rejection -> application.unsupported(last.state()).orElse(rejection)));
    }

    @SuppressWarnings("ReferenceEquality") // the checks belong to one view, which the store closes after the next block
    private <T> T read(Function<FinalState, T> reader) {
        // The head is read first. Its time is then never later than the state, so no reveal is published early.
        BlockHeader head = store.head().orElseThrow().block().header();
        return store.read(state -> {
            Optional<FinalState> known = latest;
            if (known.isPresent() && known.get().state() == state && known.get().head() == head) {
                return reader.apply(known.get());
            }
            FinalState last = new FinalState(head, state, application.checks(state));
            latest = Optional.of(last);
            return reader.apply(last);
        });
    }
}
