package io.quorate.protocol.replica;

import java.time.Duration;

/**
 * Slows down the repetition of messages on a chain whose Delta is longer than a second. There a message that has not
 * arrived within a tick is usually on its way, and to repeat it would load a slow network further. See network.md, Gossip.
 */
final class RepairPace {
    private static final long DELTA_MILLIS_PER_TICK = 1_000;

    private int skipped;

    /** Counts a tick, and returns whether it is a <i>repair tick</i>. With a Delta of up to n seconds, every n-th is. */
    boolean onTick(Duration delta) {
        skipped++;
        if (skipped * DELTA_MILLIS_PER_TICK < delta.toMillis()) {
            return false;
        }
        skipped = 0;
        return true;
    }
}
