package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockLimits;
import java.time.Duration;

/**
 * The times of a search for a block (consensus.md, Search). The search follows them, and the timers of a view allow for
 * them, so the two cannot disagree.
 *
 * <p>They are multiples of Delta, because a validator's uplink must send the largest block to all other validators
 * within Delta (guarantees.md, Progress under attack).
 */
public final class SearchTimes {
    /** network.md, How long an answer waits: with such an uplink, the bound {@code 6mB / U} is this many Deltas. */
    private static final int DELTAS_FOR_LARGEST_ANSWER = 6;

    private SearchTimes() {}

    /** Returns how long a search waits after it has requested a block from a number of parties. */
    public static Duration pause(Duration delta, int parties) {
        return delta.plus(delta.multipliedBy(parties).dividedBy(2));
    }

    /** Returns the time from the beginning of a need until its search has asked a number of parties. */
    public static Duration untilAsked(Duration delta, int parties) {
        Duration time = parties == 0 ? Duration.ZERO : delta;
        for (int width = 1; 2 * width - 1 < parties; width *= 2) {
            time = time.plus(pause(delta, width));
        }
        return time;
    }

    /** Returns the time that an honest peer may take to send a body of this many bytes. */
    public static Duration answer(Duration delta, int bytes, BlockLimits limits) {
        return delta.multipliedBy((long) DELTAS_FOR_LARGEST_ANSWER * bytes).dividedBy(limits.bytes());
    }
}
