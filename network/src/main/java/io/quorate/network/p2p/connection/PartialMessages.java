package io.quorate.network.p2p.connection;

import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Leases the memory of partly received messages. When there is no room, the largest scope loses its oldest message. A
 * message that takes too long is dropped too. The sender keeps the connection, because being slow is not a fault.
 * Thread-safe.
 */
public final class PartialMessages {
    /** Maximum time for receiving a message. The largest message needs 1.6 Mbit/s for it. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Capacity memory;
    private final LongSupplier nanoClock;
    private final Set<Part> parts = ConcurrentHashMap.newKeySet();

    public PartialMessages(Capacity memory, LongSupplier nanoClock) {
        this.memory = memory;
        this.nanoClock = nanoClock;
    }

    /** A partly received message. */
    final class Part {
        private final Lease lease;
        private final Consumer<Part> onDropped;
        private final long since = nanoClock.getAsLong();

        private Part(ResourceScope scope, Consumer<Part> onDropped) {
            this.onDropped = onDropped;
            this.lease = memory.open(scope, this::drop);
            lease.mark(Lease.State.IDLE);
        }

        /** Reports the memory that the message uses now. */
        void resized(long bytes) {
            if (!lease.resize(bytes)) {
                drop();
            }
        }

        private void drop() {
            lease.close();
            if (parts.remove(this)) {
                onDropped.accept(this);
            }
        }

        /** Releases the memory, because the message is complete or abandoned. */
        void end() {
            lease.close();
            parts.remove(this);
        }
    }

    /**
     * Registers a new partial message.
     *
     * @param onDropped must release the received bytes; called on any thread, must not block
     */
    Part begin(ResourceScope scope, Consumer<Part> onDropped) {
        Part part = new Part(scope, onDropped);
        parts.add(part);
        return part;
    }

    /** Drops the messages that have timed out; called periodically. */
    public void expire() {
        long now = nanoClock.getAsLong();
        parts.stream().filter(part -> now - part.since > TIMEOUT.toNanos()).forEach(Part::drop);
    }

    public long bytes() {
        return memory.used();
    }
}
