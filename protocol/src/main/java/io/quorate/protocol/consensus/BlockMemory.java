package io.quorate.protocol.consensus;

/**
 * The memory that a replica has for blocks that are not final. All sizes are in bytes. See consensus.md, Blocks and
 * execution.
 *
 * @param bytes the limit for all blocks that consensus holds
 */
public record BlockMemory(long bytes) {
    /** An upper bound on the memory of one block, whatever the limits of its chain. */
    public static final long LARGEST_BLOCK = 32L << 20;

    /**
     * Leaders propose empty blocks while the certified blocks that are not final take this much memory. The value is
     * the same on all nodes, because a node must hold all blocks up to the next finalization at once, whoever proposed
     * them.
     */
    static final long BACKLOG = 32L << 20;

    /** The smallest block memory. It has room for the largest backlog that honest leaders can leave. */
    public static final BlockMemory MINIMUM = new BlockMemory(BACKLOG + LARGEST_BLOCK);

    /** The size on a node with enough memory, and in simulations. */
    public static final BlockMemory FULL = new BlockMemory(128L << 20);

    /**
     * Checks the size.
     *
     * @throws IllegalArgumentException if it is less than that of {@link #MINIMUM}
     */
    public BlockMemory {
        if (bytes < BACKLOG + LARGEST_BLOCK) {
            throw new IllegalArgumentException(bytes + " bytes are too few for the blocks that are not final");
        }
    }

    /** Returns the part for blocks that no certificate, own vote or current proposal needs. */
    long unreferenced() {
        return bytes / 4;
    }

    /** Returns the additional memory for downloaded blocks that no certificate proves yet. */
    public long downloads() {
        return bytes / 4;
    }
}
