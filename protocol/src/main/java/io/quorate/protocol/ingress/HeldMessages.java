package io.quorate.protocol.ingress;

import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Buffers messages of future epochs, which cannot be verified until the epoch's validator set is known. Bounded in
 * messages and in bytes. When the buffer is full, the oldest message of the peer that uses most of it is evicted, so
 * that a flooding peer evicts only its own messages. Thread-safe.
 */
final class HeldMessages {
    static final int MAX_MESSAGES = 1_024;

    /** Votes are held for this many epochs ahead. A node that is further behind catches up by blocks instead. */
    private static final int VOTE_EPOCHS_AHEAD = 2;

    /**
     * Blocks are held for this many epochs ahead, because catch-up requests blocks in advance, and each block may end
     * an epoch.
     */
    private static final int BLOCK_EPOCHS_AHEAD = 256;

    private final Map<PeerId, PeerMessages> byPeer = new LinkedHashMap<>();
    private final Ingress.Memory memory;
    private long arrivals;
    private int count;
    private long bytes;
    private long dropped;

    /**
     * A buffered message.
     *
     * @param bytes its memory use ({@link MessageFootprint})
     */
    record Held(Epoch epoch, PeerId from, Message message, long bytes) {}

    private record Arrival(long number, Held held) {}

    private static final class PeerMessages {
        private final Deque<Arrival> messages = new ArrayDeque<>();
        private long bytes;
    }

    HeldMessages(Ingress.Memory memory) {
        this.memory = memory;
    }

    /**
     * Returns whether a message of a future epoch is worth holding. The argument {@code latest} is the latest epoch
     * whose set is known.
     */
    static boolean isUseful(Epoch epoch, Epoch latest, Message message) {
        long ahead = epoch.number() - latest.number();
        return ahead > 0
                && ahead <= (message instanceof Message.BlockResponse ? BLOCK_EPOCHS_AHEAD : VOTE_EPOCHS_AHEAD);
    }

    /** Adds a message, and evicts others if the buffer is then over a limit. */
    synchronized void add(Held message) {
        PeerMessages own = byPeer.computeIfAbsent(message.from(), peer -> new PeerMessages());
        own.messages.addLast(new Arrival(arrivals++, message));
        own.bytes += message.bytes();
        count++;
        bytes += message.bytes();
        while (count > MAX_MESSAGES) {
            evictFromLargest(held -> held.messages.size());
        }
        while (!memory.resize(bytes)) {
            evictFromLargest(held -> held.bytes);
        }
    }

    /** Removes one copy of a message. Returns false if it is no longer here. */
    synchronized boolean remove(Held message) {
        PeerMessages held = byPeer.getOrDefault(message.from(), new PeerMessages());
        Optional<Arrival> found = held.messages.stream()
                .filter(arrival -> arrival.held().equals(message))
                .findFirst();
        found.ifPresent(arrival -> {
            held.messages.remove(arrival);
            subtract(message, held);
        });
        return found.isPresent();
    }

    private void evictFromLargest(ToLongFunction<PeerMessages> share) {
        PeerId largest = byPeer.entrySet().stream()
                .max(Comparator.comparingLong(entry -> share.applyAsLong(entry.getValue())))
                .orElseThrow()
                .getKey();
        PeerMessages held = byPeer.getOrDefault(largest, new PeerMessages());
        subtract(held.messages.removeFirst().held(), held);
        dropped++;
    }

    private void subtract(Held message, PeerMessages from) {
        from.bytes -= message.bytes();
        count--;
        bytes -= message.bytes();
        memory.resize(bytes);
        if (from.messages.isEmpty()) {
            byPeer.remove(message.from());
        }
    }

    /** Removes all messages and returns them in order of arrival. */
    synchronized List<Held> takeAll() {
        List<Held> all = byPeer.values().stream()
                .flatMap(held -> held.messages.stream())
                .sorted(Comparator.comparingLong(Arrival::number))
                .map(Arrival::held)
                .toList();
        byPeer.clear();
        count = 0;
        bytes = 0;
        memory.resize(0);
        return all;
    }

    /**
     * Drops the messages of a disconnected peer. Otherwise a peer could fill the buffer by reconnecting under new ids.
     */
    synchronized void forget(PeerId peer) {
        PeerMessages held = byPeer.remove(peer);
        if (held != null) {
            count -= held.messages.size();
            bytes -= held.bytes;
            memory.resize(bytes);
        }
    }

    synchronized int count() {
        return count;
    }

    /** Returns the number of messages that were evicted so far. */
    synchronized long dropped() {
        return dropped;
    }
}
