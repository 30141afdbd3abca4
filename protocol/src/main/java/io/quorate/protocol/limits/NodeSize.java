package io.quorate.protocol.limits;

/**
 * The resources of a node from which its limits follow.
 *
 * @param cores the number of processors
 * @param memoryShare the node's heap as a fraction of the heap with which queues have their full size
 * @param uplinkMegabits what the node's link to its peers can send, in Mbit/s
 */
public record NodeSize(int cores, double memoryShare, int uplinkMegabits) {
    /** The uplink that four validators need for blocks of 1 MiB (guarantees.md, Resources). */
    public static final int DEFAULT_UPLINK_MEGABITS = 100;

    /** A node with two cores, queues of the full size and the default uplink. */
    public static final NodeSize DEFAULT = new NodeSize(2, 1, DEFAULT_UPLINK_MEGABITS);

    /**
     * Returns the size of a queue or cache, in proportion to the heap.
     *
     * @param least room for its largest entry
     */
    public long scale(long full, long least) {
        return Math.min(full, Math.max(least, (long) (full * memoryShare)));
    }

    /**
     * Returns the number of threads for each verification queue. A flood of one queue leaves half of the cores free.
     */
    public int verifierThreads() {
        return Math.max(1, Math.min(4, cores / 2));
    }
}
