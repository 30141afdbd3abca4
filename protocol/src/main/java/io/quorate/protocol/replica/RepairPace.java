package io.quorate.protocol.replica;

import java.time.Duration;

/**
 * Slows down the repetition of messages on a chain whose Delta is longer than a second. There a message that has not
 * arrived within a tick is usually on its way, and to repeat it would load a slow network further. See network.md, Gossip.
 */
final class RepairPace {
    private static final long DELTA_MILLIS_PER_TICK = 1_000;

    private int skipped;

    /** Returns the number of ticks from one <i>repair tick</i> to the next, which is Delta in seconds, rounded up. */
    static int ticks(Duration delta) {
        return (int) Math.max(1, (delta.toMillis() + DELTA_MILLIS_PER_TICK - 1) / DELTA_MILLIS_PER_TICK);
    }

    /** Counts a tick, and returns whether it is a repair tick. */
    boolean onTick(Duration delta) {
        skipped++;
        if (skipped < ticks(delta)) {
            return false;
        }
        skipped = 0;
        return true;
    }
}
