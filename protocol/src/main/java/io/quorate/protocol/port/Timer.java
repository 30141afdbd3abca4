package io.quorate.protocol.port;

import io.quorate.protocol.types.Round;

/** A timer, by its purpose. */
public sealed interface Timer {

    /** A timer of a round. It is ignored if the replica is in another round when it fires. */
    sealed interface OfRound extends Timer {
        /** The round for which it was armed. */
        Round round();
    }

    /** One Delta of the view timer has passed, and it is not the last. */
    record Delta(Round round) implements OfRound {}

    /** The last Delta of the view timer has passed. */
    record ViewEnd(Round round) implements OfRound {}

    /** The block interval is over: the leader proposes even an empty block, and the view timer starts. */
    record Idle(Round round) implements OfRound {}

    /** The leader's own timer has run for half a Delta: it proposes even an empty block. */
    record Grace(Round round) implements OfRound {}

    /** The votes that finalize the block of an earlier view should have arrived. */
    record FinalityOverdue(Round round) implements OfRound {}

    /** Time to propose after a wait for transactions, or to check a proposal again whose block time was ahead of the clock. */
    record Recheck(Round round) implements OfRound {}

    /** Time to request what is missing, and to rebroadcast if nothing has moved. */
    record Repair() implements Timer {
        /** The timer fires this often in each Delta. */
        public static final int TICKS_PER_DELTA = 8;
    }

    /** Armed without delay when there are more final blocks than one step may commit. */
    record Continue() implements Timer {}

    /** The regular tick: sends the status, and runs all periodic checks. */
    record Tick() implements Timer {}
}
