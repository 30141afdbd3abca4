package io.quorate.protocol.mempool;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Refusal;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.RefusalCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Decides which transactions are not worth a signature check. It is safe on any thread that may read the store.
 *
 * @param store the finalized chain
 * @param diskLow whether the node has reached its disk reserve
 */
public record TransactionFilter(Application application, BlockStore store, BooleanSupplier diskLow) {
    private static final Refusal DISK_FULL = new Refusal(
            RefusalCode.DISK_FULL.name(),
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

    /**
     * Why the mempool would refuse a transaction whatever its signature, such as its expiry or its sender's lack of a
     * right (consensus.md, Mempool). Empty for one of another chain, which the verifier rejects as that.
     *
     * @param now this node's clock
     */
    public Optional<Refusal> refuse(Transaction transaction, BlockTime now) {
        return store.head()
                .map(head -> head.block().header())
                .filter(head -> head.chain().equals(transaction.chain()))
                .flatMap(head -> application
                        .refuse(store.state(), BlockTime.max(head.time(), now), transaction)
                        .or(() -> refuseAtDiskReserve(transaction)));
    }

    private Optional<Refusal> refuseAtDiskReserve(Transaction transaction) {
        return diskLow.getAsBoolean()
                        && !application.share(store.state(), transaction).lane()
                ? Optional.of(DISK_FULL)
                : Optional.empty();
    }

    /** Whether {@link #refuse} gives no reason. */
    public boolean admits(Transaction transaction, BlockTime now) {
        return refuse(transaction, now).isEmpty();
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
