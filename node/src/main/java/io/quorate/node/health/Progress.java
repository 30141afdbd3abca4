package io.quorate.node.health;

/** What a node sees of its chain's progress. */
public enum Progress {
    /** The height has neither changed nor stood still for long. */
    STARTING,
    /** New blocks become final. */
    FINALIZING,
    /** The node receives old blocks. */
    CATCHING_UP,
    /** Peers are ahead, and may yet send the next block. */
    BEHIND,
    /** A later block is proven final, and peers have pruned the next one: the node needs a snapshot. */
    LEFT_BEHIND,
    /** No block becomes final, and no peer is ahead. */
    STALLED,
    /** A write to this node's disk does not return, so the node sees nothing of the chain. */
    DISK_STALLED,
    /** The node does not run: its data are only read. */
    STOPPED;

    /** Whether peers have blocks that this node lacks. */
    public boolean isBehind() {
        return this == CATCHING_UP || this == BEHIND || this == LEFT_BEHIND;
    }
}
