package io.quorate.protocol.replica;

import io.quorate.protocol.types.Round;

/** Counts the views that begin while a validator listens for a doppelganger, and how long the latest has lasted. */
final class ObservedViews {
    private int count;
    private int ticksInRound;
    private Round lastRound = Round.GENESIS;

    void beginIn(Round round) {
        lastRound = round;
    }

    void reset() {
        count = 0;
        ticksInRound = 0;
    }

    /** Counts a tick. The round at the first tick does not count, because it began before the check. */
    void onTick(Round round, boolean isFirstTick) {
        count += !isFirstTick && !round.equals(lastRound) ? 1 : 0;
        ticksInRound = round.equals(lastRound) ? ticksInRound + 1 : 0;
        lastRound = round;
    }

    int count() {
        return count;
    }

    int ticksInRound() {
        return ticksInRound;
    }
}
