package io.quorate.network.http;

import io.quorate.protocol.limits.NodeSize;
import java.time.Duration;

/**
 * Limits of an {@link HttpServer}.
 *
 * @param bodyBytes maximum length of a request body
 * @param totalBufferedBytes maximum number of bytes buffered for all clients together
 * @param connections maximum number of connections
 * @param idleTimeout timeout for the next request on an open connection
 * @param requestTimeout timeout for receiving the first request's head, and for receiving any request after its head
 * @param responseTimeout timeout for computing the response and sending it
 * @param sockets limits of WebSockets
 */
public record HttpLimits(
        int bodyBytes,
        long totalBufferedBytes,
        int connections,
        Duration idleTimeout,
        Duration requestTimeout,
        Duration responseTimeout,
        SocketLimits sockets) {
    /** 1 MiB per body and 64 MiB in all; 1,000 connections; timeouts of 60 s, 10 s and 90 s. */
    public static final HttpLimits DEFAULT = new HttpLimits(
            1 << 20,
            64L << 20,
            1_000,
            Duration.ofSeconds(60),
            Duration.ofSeconds(10),
            Duration.ofSeconds(90),
            SocketLimits.DEFAULT);

    /** Limits with the default ones for WebSockets. */
    public HttpLimits(
            int bodyBytes,
            long totalBufferedBytes,
            int connections,
            Duration idleTimeout,
            Duration requestTimeout,
            Duration responseTimeout) {
        this(
                bodyBytes,
                totalBufferedBytes,
                connections,
                idleTimeout,
                requestTimeout,
                responseTimeout,
                SocketLimits.DEFAULT);
    }

    /** A copy with another number of connections. */
    public HttpLimits withConnections(int other) {
        return new HttpLimits(
                bodyBytes, totalBufferedBytes, other, idleTimeout, requestTimeout, responseTimeout, sockets);
    }

    /** A copy whose buffers follow a node's memory. The longest answer, 16 MiB, still fits. */
    public HttpLimits within(NodeSize size) {
        return new HttpLimits(
                bodyBytes,
                size.scale(totalBufferedBytes, 20L << 20),
                connections,
                idleTimeout,
                requestTimeout,
                responseTimeout,
                sockets.within(size));
    }

    /** A copy with other limits of WebSockets. */
    public HttpLimits withSockets(SocketLimits other) {
        return new HttpLimits(
                bodyBytes, totalBufferedBytes, connections, idleTimeout, requestTimeout, responseTimeout, other);
    }

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException if one is not positive
     */
    public HttpLimits {
        if (bodyBytes < 1 || totalBufferedBytes < bodyBytes || connections < 1) {
            throw new IllegalArgumentException(
                    "HTTP limits must be at least 1, and totalBufferedBytes at least bodyBytes");
        }
        for (Duration duration : new Duration[] {idleTimeout, requestTimeout, responseTimeout}) {
            if (duration.isZero() || duration.isNegative()) {
                throw new IllegalArgumentException("HTTP timeouts must be positive");
            }
        }
    }
}
