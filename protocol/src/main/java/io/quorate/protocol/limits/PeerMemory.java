package io.quorate.protocol.limits;

import io.quorate.protocol.types.PeerId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Remembers a value for each of a bounded number of peers, whether or not they are still connected. When it is full,
 * the scope with the most entries loses its oldest, so a party that keeps changing its node key displaces only itself.
 * Thread-safe.
 */
public final class PeerMemory<V> {

    private final Capacity slots;
    private final Map<PeerId, Entry<V>> entries = new TreeMap<>();

    private record Entry<V>(V value, Lease slot) {}

    /** Creates an empty memory for this many peers. */
    public PeerMemory(int peers) {
        this.slots = new Capacity(Limit.of(ResourceScope.Level.NODE, peers));
    }

    /** Sets the value of a peer, as the newest entry of the scope that the connection belongs to. */
    public synchronized void put(PeerId peer, ResourceScope connection, V value) {
        Optional.ofNullable(entries.remove(peer)).ifPresent(old -> old.slot().close());
        slots.reserve(connection.parent(), 1, () -> entries.remove(peer)).ifPresent(slot -> {
            // A scope can replace only those of its own leases that are idle.
            slot.mark(Lease.State.IDLE);
            entries.put(peer, new Entry<>(value, slot));
        });
    }

    /** Returns the value of a peer, unless it was displaced. */
    public synchronized Optional<V> get(PeerId peer) {
        return Optional.ofNullable(entries.get(peer)).map(Entry::value);
    }
}
