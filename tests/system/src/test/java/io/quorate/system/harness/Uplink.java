package io.quorate.system.harness;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The router between a node and the wide-area network. It sends one packet after the other at a fixed rate. Its buffer
 * holds what it can send in 100 ms, and it drops the packets that arrive while that is full. Not thread-safe.
 */
final class Uplink {
    private static final long BUFFER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NodePlan.Line line;

    /** When the packets in the buffer will have been sent. */
    private long idleAt;

    Uplink(NodePlan.Line line, long nowNanos) {
        this.line = line;
        this.idleAt = nowNanos;
    }

    /** Takes a packet, and returns when it reaches its destination, unless it is dropped. */
    OptionalLong send(int bytes, long nowNanos) {
        long waiting = Math.max(0, idleAt - nowNanos);
        if (waiting > BUFFER_NANOS) {
            return OptionalLong.empty();
        }
        idleAt = nowNanos + waiting + bytes * 8_000L / line.uplinkMegabits();
        return OptionalLong.of(idleAt + TimeUnit.MILLISECONDS.toNanos(line.delayMillis()));
    }
}
