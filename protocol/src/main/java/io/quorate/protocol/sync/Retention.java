package io.quorate.protocol.sync;

import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides which blocks a pruning node removes, in batches. See network.md, Retention. Not thread-safe. */
public final class Retention {
    private final BlockStore store;
    private final int kept;
    private final int minSurplus;
    private final Supplier<Duration> blockInterval;
    private boolean pruning;
    private Height target = Height.ZERO;

    /**
     * What a node knows when it decides.
     *
     * @param durable the height up to which blocks are on disk
     * @param oldestSnapshot see {@link SnapshotServer#oldest}
     * @param validatorLagging whether this node is a validator, and another one lacks the newest blocks
     * @param diskLow whether the disk is nearly full; then nothing is kept for others
     */
    public record Demand(Height durable, Optional<Height> oldestSnapshot, boolean validatorLagging, boolean diskLow) {}

    /**
     * Creates the policy of one node.
     *
     * @param blockInterval that of the current epoch
     * @param kept the number of newest blocks that always stay
     * @param minSurplus pruning begins with this many removable blocks, or a quarter of {@code kept} if that is more,
     *     since freeing their space is expensive. A batch has at most twice as many
     */
    public Retention(BlockStore store, Supplier<Duration> blockInterval, int kept, int minSurplus) {
        this.store = store;
        this.kept = kept;
        this.minSurplus = minSurplus;
        this.blockInterval = blockInterval;
    }

    /** The height below which blocks are to be removed now, if any. Call again when that is done. */
    public Optional<Height> step(Demand demand) {
        long oldest = store.oldest().number();
        long limit = demand.durable().number() + 1 - kept;
        if (!demand.diskLow() && demand.oldestSnapshot().isPresent()) {
            limit = Math.min(limit, demand.oldestSnapshot().get().number());
        }
        if (pruning) {
            limit = Math.min(limit, target.number()); // clients were told that the blocks from there on stay
        }
        boolean due = limit - oldest >= (pruning ? 1 : Math.max(minSurplus, kept / 4));
        pruning = false;
        target = Height.ZERO;
        if (!due) {
            return Optional.empty();
        }
        Height below = new Height(Math.min(limit, oldest + 2L * minSurplus));
        // Anybody can make the chain grow quickly during a short outage of a validator. Recent blocks are kept by
        // their age too, so that the validator can still catch up without a snapshot.
        if (demand.validatorLagging() && !demand.diskLow() && isRecent(below)) {
            return Optional.empty();
        }
        target = new Height(limit);
        pruning = below.number() < limit;
        return Optional.of(below);
    }

    /** The height at which the batches that are under way will end; zero if the last step began none. */
    public Height target() {
        return target;
    }

    /** Whether the last batch left removable blocks for the next one. */
    public boolean hasMore() {
        return pruning;
    }

    private boolean isRecent(Height height) {
        Duration keptWhenIdle = blockInterval.get().multipliedBy(kept);
        BlockTime newest = store.head().orElseThrow().block().header().time();
        return BlockStore.ifReadable(() -> store.header(height))
                .filter(header -> header.time().plus(keptWhenIdle).isAfter(newest))
                .isPresent();
    }
}
