package io.quorate.protocol.port;

import io.quorate.protocol.types.Round;

/** A timer, by its purpose. */
public sealed interface Timer {
    /** A timer of a round. It is ignored if the replica is in another round when it fires. */
    sealed interface OfRound extends Timer {
        /** The round for which it was armed. */
        Round round();
    }

    /** The timeout for the leader's proposal. */
    record Leader(Round round) implements OfRound {}

    /** The timeout of the round. */
    record ViewEnd(Round round) implements OfRound {}

    /** The block interval is over: the leader proposes even an empty block. */
    record Idle(Round round) implements OfRound {}

    /** Time to repeat this replica's messages of the round. */
    record Repeat(Round round) implements OfRound {}

    /** Time to check a proposal again whose block time was ahead of the clock. */
    record Recheck(Round round) implements OfRound {}

    /** Time to forward certificates and proposals to peers that may lack them. */
    record Relay() implements Timer {}

    /** Time to request missing blocks and certificates again. */
    record Fetch() implements Timer {}

    /** Armed without delay when there are more final blocks than one step may commit. */
    record Continue() implements Timer {}

    /** The regular tick: sends the status, and runs all periodic checks. */
    record Tick() implements Timer {}
}
