package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Block;

/**
 * All that the heuristics can say to {@link Simplex} and its {@link Proposer}: "wait", or "give up this view". Safety does not depend on
 * timing, so no answer can endanger it, and {@link HeuristicFallback} keeps them from endangering liveness. consensus.md, What Quorate
 * adds, lists the heuristics.
 */
interface Heuristics {
    /** Returns whether the leader waits rather than propose an empty block. */
    boolean waitsForATransaction();

    /** Returns whether the leader waits for transactions that are about to come. A timer then ends the wait. */
    boolean waitsForMoreTransactions(Block parent);

    /** Returns whether a validator gives up at once a view that is {@linkplain ViewState#reasonWhyLost lost}. */
    boolean givesUpLostView();

    /** Returns whether a validator gives up a view because its leader is silent. */
    boolean skipsLeader(ViewState state);
}
