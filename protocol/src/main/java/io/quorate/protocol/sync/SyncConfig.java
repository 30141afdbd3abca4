package io.quorate.protocol.sync;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of snapshot sync.
 *
 * @param history whether a snapshot may replace the node's blocks
 * @param trusted a block that the operator knows to be final
 * @param haltHeight no snapshot above it is used
 * @param tick the interval of ticks, in which all timeouts are counted
 * @param partBytes the minimum size of a part that does not end its range; equal on all nodes
 */
public record SyncConfig(
        Genesis genesis,
        History history,
        Optional<TrustedBlock> trusted,
        Optional<Height> haltHeight,
        Duration tick,
        int partBytes) {
    /** The tick of a real node. The durations in this package's comments assume it. */
    public static final Duration TICK = Duration.ofMillis(250);

    /** Whether a node that is left behind gives up its blocks for a snapshot. */
    public enum History {
        /** Never: an archive node. */
        KEEP,
        /** Only while it joins: it started without an executed block, and has not caught up since. */
        KEEP_ONCE_SYNCED,
        /** Always. */
        DISCARD
    }

    /** The settings of a real node. */
    public SyncConfig(Genesis genesis, History history, Optional<TrustedBlock> trusted, Optional<Height> haltHeight) {
        this(genesis, history, trusted, haltHeight, TICK, SnapshotContent.PART_BYTES);
    }
}
