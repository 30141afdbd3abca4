package io.quorate.node.http;

import io.quorate.node.transport.AddressRange;
import io.quorate.node.transport.Origin;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A fixed number of slots, for connections or other resources, shared fairly among clients. One client may use all slots
 * while nobody else needs them, but cannot keep others out. Thread-safe.
 *
 * <p>When all slots are taken, a new request evicts one:
 *
 * <ul>
 *   <li>of the network with the most slots, if the client's own network has fewer;
 *   <li>else of the host with the most in the client's network, if the client's host has fewer;
 *   <li>else an idle one of the client's own host. If it has none, the request fails.
 * </ul>
 *
 * <p>Of the candidates it takes the one that ended first, or the one idle longest, or else the one in use longest.
 * Clients on this machine have a tenth of the slots to themselves, whatever others need.
 */
public final class SlotPool {
    /** Clients on this machine have this part of the slots to themselves. */
    private static final int LOCAL_DIVISOR = 10;

    private static final Count NO_SLOTS = new Count();

    private final int limit;
    private final LongSupplier nanos;
    private final Set<Slot> taken = new LinkedHashSet<>();
    private final Map<AddressRange, Count> networks = new HashMap<>();
    private final Map<Origin, Count> hosts = new HashMap<>();

    /**
     * Creates a pool of free slots.
     *
     * @param nanos a monotonic clock, in nanoseconds
     */
    public SlotPool(int limit, LongSupplier nanos) {
        this.limit = limit;
        this.nanos = nanos;
    }

    /** In the order in which slots are evicted. */
    private enum State {
        ENDED,
        IDLE,
        IN_USE
    }

    /** The number of slots of an address range. Slots point to it, so that an eviction needs no look-up for each. */
    private static final class Count {
        private int slots;
    }

    /** A slot in use by one client. A new slot is idle until {@link #setInUse} is called. */
    public final class Slot {
        private final Origin from;
        private final boolean local;
        private final Runnable close;
        private final Count network;
        private final Count host;
        private State state = State.IDLE;
        private long since = nanos.getAsLong();

        private Slot(Origin from, Runnable close) {
            this.from = from;
            this.local = from.equals(Origin.LOOPBACK);
            this.close = close;
            this.network = networks.computeIfAbsent(from.network(), first -> new Count());
            this.host = hosts.computeIfAbsent(from, first -> new Count());
            network.slots++;
            host.slots++;
        }

        /** Where the client is. */
        Origin from() {
            return from;
        }

        /** Marks the slot as in use or idle from now on. */
        public void setInUse(boolean inUse) {
            enter(inUse ? State.IN_USE : State.IDLE);
        }

        /** Marks the slot as one whose resource will never be used again, but is not free yet. */
        void end() {
            enter(State.ENDED);
        }

        private void enter(State next) {
            synchronized (SlotPool.this) {
                state = state == State.ENDED ? state : next;
                since = nanos.getAsLong();
            }
        }

        /** Returns the slot to the pool. Does nothing if the pool has it already. */
        public void release() {
            synchronized (SlotPool.this) {
                if (taken.remove(this)) {
                    networks.compute(from.network(), (range, count) -> --network.slots == 0 ? null : network);
                    hosts.compute(from, (origin, count) -> --host.slots == 0 ? null : host);
                }
            }
        }

        private boolean isEvictedBefore(Slot other) {
            if (network.slots != other.network.slots) {
                return network.slots > other.network.slots;
            }
            if (host.slots != other.host.slots) {
                return host.slots > other.host.slots;
            }
            return state == other.state ? since - other.since < 0 : state.compareTo(other.state) < 0;
        }
    }

    /**
     * Takes a slot for a client; empty if there is none for it.
     *
     * @param close called when the slot is evicted; must close the resource and return at once
     */
    public Optional<Slot> tryAcquire(Origin from, Runnable close) {
        Slot slot;
        Optional<Slot> victim = Optional.empty();
        synchronized (this) {
            if (taken.size() >= limit) {
                victim = victim(from);
                if (victim.isEmpty()) {
                    return Optional.empty();
                }
                victim.get().release();
            }
            slot = new Slot(from, close);
            taken.add(slot);
        }
        victim.ifPresent(evicted -> evicted.close.run());
        return Optional.of(slot);
    }

    /** Anybody can cause this as often as it can connect, so it must be cheap. */
    private Optional<Slot> victim(Origin from) {
        boolean isLocal = from.equals(Origin.LOOPBACK);
        int local = hosts.getOrDefault(Origin.LOOPBACK, NO_SLOTS).slots;
        int reserved = limit / LOCAL_DIVISOR;
        if (isLocal && local < reserved) {
            return first(slot -> !slot.local);
        }
        boolean evictsLocal = isLocal || local > reserved;
        Count network = networks.getOrDefault(from.network(), NO_SLOTS);
        Count host = hosts.getOrDefault(from, NO_SLOTS);
        return first(slot -> slot.network.slots > network.slots
                ? evictsLocal || !slot.local
                : slot.network == network
                        && (slot.host.slots > host.slots || (slot.host == host && slot.state != State.IN_USE)));
    }

    private Optional<Slot> first(Predicate<Slot> candidate) {
        Slot first = null;
        for (Slot slot : taken) {
            if (candidate.test(slot) && (first == null || slot.isEvictedBefore(first))) {
                first = slot;
            }
        }
        return Optional.ofNullable(first);
    }
}
