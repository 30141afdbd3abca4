package io.quorate.protocol.sending;

import java.time.Duration;

/**
 * Measures for how long a socket has had no room for the next frame. Traffic comes in bursts, so the state at the
 * instant of a sample says little. Times are nanoseconds of a monotonic clock. Not thread-safe.
 */
final class SocketBacklog {
    /** A socket that takes nothing for longer belongs to a peer that has stopped reading, and not to a slow link. */
    private static final long MAX_STANDSTILL_NANOS = Duration.ofSeconds(3).toNanos();

    private boolean isFull;
    private long writtenAt;
    private long countedUpTo;
    private long fullNanos;
    private long sampledAt;

    SocketBacklog(long now) {
        sampledAt = now;
    }

    /** The socket counts as full from a write until it asks for the next frame. */
    void written(long now) {
        count(now);
        isFull = true;
        writtenAt = now;
    }

    void hasRoom(long now) {
        count(now);
        isFull = false;
    }

    /** Returns whether the socket was full, and yet made progress, for at least half of the time since the last call. */
    boolean sample(long now) {
        count(now);
        boolean isBackedUp =
                fullNanos > 0 && 2 * fullNanos >= now - sampledAt && now - writtenAt < MAX_STANDSTILL_NANOS;
        fullNanos = 0;
        sampledAt = now;
        return isBackedUp;
    }

    private void count(long now) {
        fullNanos += isFull ? now - countedUpTo : 0;
        countedUpTo = now;
    }
}
