package io.quorate.node.health;

import java.time.Duration;

/** What a node sees of its chain's progress. */
public enum Progress {
    /** The chain has no block yet, and the time of its genesis has not come. */
    BEFORE_GENESIS,
    /** Too early to tell: the height has not changed, and the stall timeout has not passed. */
    STARTING,
    /** New blocks are being finalized. */
    FINALIZING,
    /** The node receives old blocks. */
    CATCHING_UP,
    /** Peers are ahead, and may yet send the next block. */
    BEHIND,
    /** A later block is proven final, and no peer serves the next one: the node needs a snapshot. */
    LEFT_BEHIND,
    /** The current epoch needs an upgrade that this node lacks. It only serves what it has. */
    UPGRADE_REQUIRED,
    /** No block is being finalized, and no peer is ahead. */
    STALLED,
    /** A write to this node's disk does not return, so the node sees nothing of the chain. */
    DISK_STALLED,
    /** The node is not running. */
    STOPPED;

    /**
     * The time without a finalized block after which a chain is stalled. An idle chain has one per interval, and a view
     * may fail.
     */
    public static Duration stallTimeout(Duration blockInterval) {
        return Duration.ofMillis(Math.max(10_000, 3 * blockInterval.toMillis()));
    }

    /** Whether peers have blocks that this node lacks. */
    public boolean isBehind() {
        return this == CATCHING_UP || this == BEHIND || this == LEFT_BEHIND;
    }
}
