package io.quorate.node.p2p.connection;

import io.quorate.node.memory.ByteBudget;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Limits the memory of partly received messages, of all peers together. Over the limit it drops the oldest partial
 * message, those of untrusted peers first. It also drops a message that takes too long. The sender loses the message and
 * keeps the connection, because being slow is not a fault. Thread-safe.
 */
public final class PartialMessages {
    /** Maximum time for receiving a message. The largest message needs 1.6 Mbit/s for it. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ByteBudget memory;
    private final LongSupplier nanoClock;
    /** The oldest first. */
    private final Set<Part> parts = new LinkedHashSet<>();

    private long bytes;

    /** @param memory has no other user */
    public PartialMessages(ByteBudget memory, LongSupplier nanoClock) {
        this.memory = memory;
        this.nanoClock = nanoClock;
    }

    /** A partly received message. */
    final class Part {
        private final boolean untrusted;
        private final Consumer<Part> drop;
        private final long since = nanoClock.getAsLong();
        private long size;

        private Part(boolean untrusted, Consumer<Part> drop) {
            this.untrusted = untrusted;
            this.drop = drop;
        }

        /** Reports the memory that the message uses now. */
        void resized(long now) {
            synchronized (PartialMessages.this) {
                if (parts.contains(this)) {
                    bytes += now - size;
                    size = now;
                    makeRoom();
                }
            }
        }

        /** Releases the memory, because the message is complete or abandoned. */
        void end() {
            synchronized (PartialMessages.this) {
                if (parts.remove(this)) {
                    bytes -= size;
                    memory.resize(bytes);
                }
            }
        }
    }

    /**
     * Registers a new partial message.
     *
     * @param drop must release the received bytes; called on any thread, must not block
     */
    synchronized Part begin(boolean untrusted, Consumer<Part> drop) {
        Part part = new Part(untrusted, drop);
        parts.add(part);
        return part;
    }

    private void makeRoom() {
        while (!memory.resize(bytes)) {
            Optional<Part> fromUntrusted =
                    parts.stream().filter(part -> part.untrusted).findFirst();
            drop(fromUntrusted.orElseGet(() -> parts.iterator().next()));
        }
    }

    private void drop(Part part) {
        part.end();
        part.drop.accept(part);
    }

    /** Drops the messages that have timed out; called periodically. */
    public synchronized void expire() {
        long now = nanoClock.getAsLong();
        parts.stream()
                .filter(part -> now - part.since > TIMEOUT.toNanos())
                .toList()
                .forEach(this::drop);
    }

    public synchronized long bytes() {
        return bytes;
    }
}
