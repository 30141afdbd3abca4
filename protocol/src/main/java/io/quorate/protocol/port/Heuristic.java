package io.quorate.protocol.port;

/**
 * The additions to Simplex that only add speed (consensus.md, What Quorate adds). Each names the answers that it gives, all
 * of which pass through the {@link HeuristicFilter}.
 */
public enum Heuristic {
    /** Whether to give up a view at once whose proposal is invalid or rejected. */
    NULLIFY_AT_ONCE,
    /** Whether to give up a view because its leader is silent. */
    SILENT_LEADERS,
    /** Whether a leader waits rather than propose an empty block, and whether the timer starts before the block interval ends. */
    IDLE,
    /** Whether a leader waits for more transactions. */
    MORE_TRANSACTIONS,
    /** A leader's share of the block limits, from a 16th to the whole, and the work of each source. */
    BLOCK_BUDGET,
    /** Whether missing transactions are requested, whether a rebuilt block is verified, and whether catch-up may begin. */
    COMPACT_PROPOSALS,
    /** Which peer to ask before a search begins, if any. */
    RESOLVER,
    /** Whether a request stands that cannot be answered yet. */
    STANDING_REQUESTS,
    /** Whether to rebroadcast in a tick. */
    REBROADCAST,
    /** Whether a late vote is verified and relayed for the proof of its epoch. */
    EPOCH_PROOFS
}
