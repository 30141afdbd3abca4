package io.quorate.protocol.sync;

import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides after which blocks a node takes a snapshot for its peers. Nodes with equal settings choose the same heights,
 * so that one snapshot can be fetched from several. For the thread that commits.
 */
public final class SnapshotPolicy {
    private final BlockStore store;
    private final int interval;
    private final long spacingMillis;
    private Height newest = Height.ZERO;
    private boolean due;

    /**
     * Creates the policy of a node that starts.
     *
     * @param interval the number of heights between two snapshots
     * @param spacing there is one scheduled snapshot in each such period of block time, at most
     */
    public SnapshotPolicy(BlockStore store, Genesis genesis, int interval, Duration spacing) {
        this.store = store;
        this.interval = interval;
        this.spacingMillis = spacing.toMillis();
        // A snapshot is due at once in two cases. After a start, those of the previous process are gone, and a halted
        // chain would never trigger a new one. And on a restarted chain, a new node cannot begin from the genesis file
        // alone.
        this.due = genesis.restart().isPresent()
                || store.head()
                        .filter(head -> head.block().height().number() >= interval)
                        .isPresent();
    }

    /** The store's head, if a snapshot is to be taken of it now. Call this at the start and after each commit. */
    public Optional<Head> take() {
        Optional<Head> head = store.head();
        if (head.isEmpty()) {
            return head;
        }
        BlockHeader header = head.get().block().header();
        // A snapshot is of no use without the blocks after it, and cannot be proven without a finalization.
        due = due || store.oldest().isAfter(newest) || isScheduled(header);
        if (!due || store.finalization(header.height()).isEmpty()) {
            return Optional.empty();
        }
        due = false;
        newest = header.height();
        return head;
    }

    private boolean isScheduled(BlockHeader header) {
        long height = header.height().number();
        return height > 0
                && height % interval == 0
                && (height == interval
                        || BlockStore.ifReadable(() -> store.header(new Height(height - interval)))
                                .filter(before -> before.time().millis() / spacingMillis
                                        == header.time().millis() / spacingMillis)
                                .isEmpty());
    }
}
