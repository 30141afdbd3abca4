package io.quorate.node.http;

import io.quorate.node.transport.AddressRange;
import io.quorate.node.transport.Origin;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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

    private final int limit;
    private final LongSupplier nanos;
    private final Set<Slot> taken = new HashSet<>();

    /**
     * Creates a pool of free slots.
     *
     * @param nanos a monotonic clock, in nanoseconds
     */
    public SlotPool(int limit, LongSupplier nanos) {
        this.limit = limit;
        this.nanos = nanos;
    }

    /** A slot in use by one client. A new slot is idle until {@link #use} is called. */
    public final class Slot {
        private final Origin from;
        private final Runnable close;
        private boolean inUse;
        private boolean ended;
        private long since = nanos.getAsLong();

        private Slot(Origin from, Runnable close) {
            this.from = from;
            this.close = close;
        }

        /** Where the client is. */
        Origin from() {
            return from;
        }

        /** Marks the slot as in use or idle from now on. */
        public void use(boolean now) {
            synchronized (SlotPool.this) {
                inUse = now && !ended;
                since = nanos.getAsLong();
            }
        }

        /** Marks the slot as one whose resource will never be used again, but is not free yet. */
        void end() {
            synchronized (SlotPool.this) {
                ended = true;
                use(false);
            }
        }

        /** Returns the slot to the pool. Does nothing if the pool has it already. */
        public void release() {
            synchronized (SlotPool.this) {
                taken.remove(this);
            }
        }
    }

    /**
     * Takes a slot for a client; empty if there is none for it.
     *
     * @param close called when the slot is evicted; must close the resource and return at once
     */
    public Optional<Slot> take(Origin from, Runnable close) {
        Slot slot = new Slot(from, close);
        Optional<Slot> victim = Optional.empty();
        synchronized (this) {
            if (taken.size() >= limit) {
                victim = victim(from);
                if (victim.isEmpty()) {
                    return Optional.empty();
                }
                taken.remove(victim.get());
            }
            taken.add(slot);
        }
        victim.ifPresent(evicted -> evicted.close.run());
        return Optional.of(slot);
    }

    private Optional<Slot> victim(Origin from) {
        List<Slot> local = where(slot -> slot.from.equals(Origin.LOOPBACK));
        List<Slot> remote = where(slot -> !slot.from.equals(Origin.LOOPBACK));
        boolean isLocal = from.equals(Origin.LOOPBACK);
        int reserved = limit / LOCAL_DIVISOR;
        if (isLocal && local.size() < reserved) {
            return longest(largest(remote, slot -> slot.from.network()));
        }
        List<Slot> within = isLocal || local.size() > reserved ? List.copyOf(taken) : remote;
        List<Slot> network = where(slot -> slot.from.network().equals(from.network()));
        if (most(within, slot -> slot.from.network()) > network.size()) {
            return longest(largest(largest(within, slot -> slot.from.network()), slot -> slot.from.host()));
        }
        List<Slot> host = where(slot -> slot.from.equals(from));
        return longest(
                most(network, slot -> slot.from.host()) > host.size()
                        ? largest(network, slot -> slot.from.host())
                        : host.stream().filter(slot -> !slot.inUse).toList());
    }

    private List<Slot> where(Predicate<Slot> wanted) {
        return taken.stream().filter(wanted).toList();
    }

    /** The number of slots of the range with the most. */
    private static int most(List<Slot> slots, Function<Slot, AddressRange> range) {
        return slots.stream().collect(Collectors.groupingBy(range)).values().stream()
                .mapToInt(List::size)
                .max()
                .orElse(0);
    }

    /** The slots of the ranges with the most. */
    private static List<Slot> largest(List<Slot> slots, Function<Slot, AddressRange> range) {
        int most = most(slots, range);
        return slots.stream().collect(Collectors.groupingBy(range)).values().stream()
                .filter(group -> group.size() == most)
                .flatMap(List::stream)
                .toList();
    }

    private Optional<Slot> longest(List<Slot> candidates) {
        long now = nanos.getAsLong();
        return candidates.stream()
                .min(Comparator.comparing((Slot slot) -> !slot.ended)
                        .thenComparing(slot -> slot.inUse)
                        .thenComparing(slot -> slot.since - now));
    }
}
