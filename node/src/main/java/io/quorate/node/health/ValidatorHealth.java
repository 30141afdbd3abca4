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
    /** The best route between this node and a validator. */
    public enum Connection {
        CONNECTED,
        /** No working connection, but other nodes relay its votes, as a sentry does. */
        RELAYED,
        /** Open, but nothing arrives. */
        UNRESPONSIVE,
        DISCONNECTED
    }

    /** Whether it is connected, or its votes arrive through other nodes. A validator that is not present is missing. */
    public boolean isPresent() {
        return isConnected() || connection == Connection.RELAYED;
    }

    /** Whether it is directly connected and responsive. To learn whether it is missing, use {@link #isPresent}. */
    public boolean isConnected() {
        return connection == Connection.CONNECTED;
    }

    /** Its clock offset, if that needs correcting. */
    public Optional<Duration> clockSkew() {
        return clockOffset.filter(ClockSamples::isSkewed);
    }
}
