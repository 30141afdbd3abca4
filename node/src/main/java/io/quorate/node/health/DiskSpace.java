package io.quorate.node.health;

import java.time.Duration;
import java.util.Optional;

/**
 * The space on the disk that holds the database (storage.md, A nearly full disk). All sizes are in bytes.
 *
 * @param timeLeft until the reserve is reached at the present rate; empty if the disk is not filling, or the node has not run for long enough to tell
 */
public record DiskSpace(long total, long free, long reserve, Level level, Optional<Duration> timeLeft) {

    /** How close the free space is to the reserve. */
    public enum Level {
        ENOUGH,
        /** Snapshots give up their space. */
        NEAR_RESERVE,
        /** The node refuses transactions, too. */
        AT_RESERVE
    }
}
