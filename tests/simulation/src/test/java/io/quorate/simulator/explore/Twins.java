package io.quorate.simulator.explore;

import io.quorate.simulator.check.Violation;

/**
 * Runs four validators, one of them on two nodes with the same key. Leaders are fixed, so a run is determined by the
 * choice of the duplicated validator and, for each view, of a partition of the nodes.
 */
final class Twins {
    static final int NODES = 5;
    /** The number of ways to split five nodes into two sides. The last node is always on side 0. */
    static final int PARTITIONS = 1 << (NODES - 1);

    private Twins() {}

    /**
     * Runs a view for each partition, and then a healed network. Throws a {@link Violation} if an invariant is broken.
     */
    static void play(int duplicated, int... partitions) {
        ScriptedNetwork network = new ScriptedNetwork(duplicated);
        network.start(NODES - 1, duplicated);
        network.follow((from, to, message) -> ScriptedNetwork.passes(partitions, from, to, message));
        network.playViews(partitions.length, () -> false);
        network.follow((from, to, message) -> true);
        network.playHealed();
    }
}
