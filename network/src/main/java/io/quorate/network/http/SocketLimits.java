package io.quorate.network.http;

import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.NodeSize;
import io.quorate.protocol.limits.Resource;
import java.time.Duration;

/**
 * Limits of WebSockets.
 *
 * @param messageBytes maximum length of a received message
 * @param inFlight maximum number of messages of one connection that are processed at a time; reading pauses at this
 *     number
 * @param queueBytes maximum number of bytes queued for one connection; a client that exceeds it is disconnected
 * @param totalQueueBytes the same for all connections together
 * @param sockets maximum number of WebSockets
 * @param pingInterval interval of pings; a client that sends nothing for more than three of them is disconnected
 * @param timeout a client is disconnected when it reads nothing of its queue, or does not complete a message, for this
 *     long
 */
public record SocketLimits(
        int messageBytes,
        int inFlight,
        int queueBytes,
        long totalQueueBytes,
        int sockets,
        Duration pingInterval,
        Duration timeout) {
    /**
     * 1 MiB per message, 16 in flight; 4 MiB queued per connection and 64 MiB in all; 500 connections; pings every 20
     * s, timeout 10 s.
     */
    public static final SocketLimits DEFAULT =
            new SocketLimits(1 << 20, 16, 4 << 20, 64L << 20, 500, Duration.ofSeconds(20), Duration.ofSeconds(10));

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException if one is not positive
     */
    public SocketLimits {
        boolean positive = messageBytes > 0 && inFlight > 0 && queueBytes > 0 && sockets > 0;
        if (!positive || totalQueueBytes < queueBytes || pingInterval.toMillis() < 1 || timeout.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "WebSocket limits must be at least 1, and totalQueueBytes at least queueBytes");
        }
    }

    /** Sets these numbers in a tree, before a server that has WebSockets starts. */
    public void applyTo(LimitTree tree) {
        tree.capacity(Resource.WEBSOCKETS, Limit.ofCallers(sockets));
        tree.capacity(Resource.WEBSOCKET_QUEUE, Limit.ofCallers(totalQueueBytes));
    }

    SocketLimits within(NodeSize size) {
        return new SocketLimits(
                messageBytes,
                inFlight,
                queueBytes,
                size.scale(totalQueueBytes, 2L * queueBytes),
                sockets,
                pingInterval,
                timeout);
    }

    /** A copy with another timeout. */
    public SocketLimits withTimeout(Duration other) {
        return new SocketLimits(messageBytes, inFlight, queueBytes, totalQueueBytes, sockets, pingInterval, other);
    }
}
