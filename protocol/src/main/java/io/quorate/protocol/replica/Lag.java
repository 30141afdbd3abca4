package io.quorate.protocol.replica;

/** Why a replica should not be expected to finalize the chain's next block soon. See consensus.md, Lag. */
public enum Lag {
    /** There is no such reason. The chain itself may still have halted. */
    NONE,
    /** The replica has restarted, and has not caught up since. */
    STARTING,
    /** The replica has held a verified finalization for several Delta, and has not reached it. */
    BEHIND
}
