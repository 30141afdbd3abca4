package io.quorate.protocol.sync;

import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;

/** What {@link SnapshotSync} is doing. */
public sealed interface SyncStatus {
    /** Whether a snapshot is being looked for or fetched. */
    default boolean isBusy() {
        return this instanceof Discovering || this instanceof Downloading;
    }

    /**
     * The node follows the chain by blocks; or, if it has no store yet, is to do so, as no snapshot could be fetched.
     */
    record Following() implements SyncStatus {}

    /** A node without a store is looking for a snapshot. */
    record Discovering() implements SyncStatus {}

    /** The snapshot of a height is being fetched from a number of peers. */
    record Downloading(Height snapshot, int peers) implements SyncStatus {}

    /** The snapshot is verified and sealed. The node must start again to use it. Final. */
    record Restored(Height snapshot) implements SyncStatus {}

    /** The node's chain has another block at the trusted height. The node must stop. Final. */
    record Forked(TrustedBlock trusted, BlockId found) implements SyncStatus {}

    /**
     * The node is left behind, and may not use the snapshot that peers offer without its operator.
     *
     * @param checkpoint a height to trust: that of the last block of an epoch, which is never pruned, if there is one
     */
    record Blocked(Obstacle obstacle, Height snapshot, Height checkpoint) implements SyncStatus {}

    /** Why a snapshot may not be used. */
    enum Obstacle {
        /** It would replace the history of an archive node. */
        ARCHIVE,
        /** It is above the halt height. */
        HALT_HEIGHT,
        /** The node's last block is older than the evidence window, and the validator set has changed. */
        TRUST_EXPIRED,
        /** No peer proves it from the node's last block. */
        NO_PROOF_FROM_HEAD,
        /** No peer proves it from the block that the operator trusts. */
        NO_PROOF_FROM_TRUSTED
    }
}
