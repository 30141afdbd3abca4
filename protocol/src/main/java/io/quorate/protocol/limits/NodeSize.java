package io.quorate.protocol.limits;

import java.util.OptionalInt;

/**
 * The resources of a node from which its limits follow.
 *
 * @param cores the number of processors
 * @param memoryShare the node's heap as a fraction of the heap with which queues have their full size
 * @param uplinkMegabits what the node's link to its peers can send, in Mbit/s, if the operator has stated that
 */
public record NodeSize(int cores, double memoryShare, OptionalInt uplinkMegabits) {

    /** A node with two cores, queues of the full size and an unknown uplink. */
    public static final NodeSize DEFAULT = new NodeSize(2, 1, OptionalInt.empty());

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
