package io.quorate.node.health;

import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.Optional;

/**
 * A member of the current validator set, as this node sees it.
 *
 * @param connection {@code CONNECTED} for this node's own validator
 * @param active whether its votes reach this node
 * @param silence how long it has not voted while others did; empty if it votes, or if this node is isolated or behind
 * @param clockOffset how far its clock is ahead of the majority's; empty until measured, and for this node
 * @param floodRate its signatures per second, if they far exceed what the chain needs
 */
public record ValidatorHealth(
        ValidatorIndex index,
        String name,
        VotingPower power,
        Connection connection,
        boolean active,
        Optional<Duration> silence,
        Optional<Duration> clockOffset,
        Optional<Long> floodRate) {
    /** The best of this node's connections to a validator. */
    public enum Connection {
        CONNECTED,
        /** Open, but nothing arrives. */
        UNRESPONSIVE,
        DISCONNECTED
    }

    /** Whether it is connected and responsive. */
    public boolean isConnected() {
        return connection == Connection.CONNECTED;
    }

    /** Its clock offset, if that needs correcting. */
    public Optional<Duration> clockSkew() {
        return clockOffset.filter(ClockSamples::isSkewed);
    }
}
