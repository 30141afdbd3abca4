package io.quorate.protocol.limits;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Leases a resource that is held, such as bytes or sockets. A lease counts against its scope and every ancestor.
 *
 * <p>One scope may take all that its ancestors allow while nobody else needs it. When an ancestor is full, the largest
 * sibling at each level below it gives way, so many scopes of one owner get no more than one. If that leads to the
 * scope that asks, it replaces one of its own leases that is not in use, or is refused. Thread-safe.
 */
public final class Capacity {
    private static final Comparator<Lease> EVICTION_ORDER =
            Comparator.<Lease, Lease.State>comparing(lease -> lease.state).thenComparingLong(lease -> lease.since);

    private final Limit limit;
    private final Consumer<ResourceScope> exceeded;
    private final Usage root = new Usage(ResourceScope.NODE);

    private long changes;

    /** What a scope holds, with its descendants. It exists only while that is more than nothing. */
    private static final class Usage {
        private final ResourceScope scope;
        private final Map<ResourceScope, Usage> children = new LinkedHashMap<>(2);
        private final NavigableSet<Lease> evictable = new TreeSet<>(EVICTION_ORDER);
        private long amount;

        Usage(ResourceScope scope) {
            this.scope = scope;
        }
    }

    /** Creates a capacity that is part of no {@link LimitTree}. */
    public Capacity(Limit limit) {
        this(limit, scope -> {});
    }

    Capacity(Limit limit, Consumer<ResourceScope> exceeded) {
        this.limit = limit;
        this.exceeded = exceeded;
    }

    /** Leases an amount that cannot be evicted; empty if there is no room. */
    public Optional<Lease> reserve(ResourceScope scope, long amount) {
        return holding(new Lease(this, scope, 0, Optional.empty(), false), amount);
    }

    /**
     * Leases an amount that can be evicted; empty if there is no room.
     *
     * @param onEvicted must free the resource and return at once; runs on the thread that needs the room
     */
    public Optional<Lease> reserve(ResourceScope scope, long amount, Runnable onEvicted) {
        return holding(open(scope, onEvicted), amount);
    }

    private static Optional<Lease> holding(Lease lease, long amount) {
        return lease.tryReserve(amount) ? Optional.of(lease) : Optional.empty();
    }

    /**
     * Opens an empty lease for a buffer of a call, which cannot be evicted and may be held for long. It therefore grows
     * only while its token, or the whole public, holds at most nine tenths of what all others leave.
     *
     * @param free what it may hold without counting, so that short calls are still served when long ones have all room
     */
    public Lease open(ResourceScope scope, long free) {
        return new Lease(this, scope, free, Optional.empty(), true);
    }

    /** Opens an empty lease that can be evicted. */
    public synchronized Lease open(ResourceScope scope, Runnable onEvicted) {
        Lease lease = new Lease(this, scope, 0, Optional.of(onEvicted), false);
        lease.since = changes++;
        return lease;
    }

    /** What all scopes hold together. */
    public synchronized long used() {
        return root.amount;
    }

    /** What a scope holds, with its descendants. */
    public synchronized long used(ResourceScope scope) {
        Usage usage = root;
        for (int depth = 1; depth <= scope.depth() && usage != null; depth++) {
            usage = usage.children.get(scope.at(depth));
        }
        return usage == null ? 0 : usage.amount;
    }

    /** Counts it as exceeding this limit that the owner has turned a scope away. */
    public void countRefusal(ResourceScope scope) {
        exceeded.accept(scope);
    }

    /** Changes the amount of a lease to {@code amount}, or by it. */
    boolean resize(Lease lease, long amount, boolean isRelative) {
        List<Lease> evicted = new ArrayList<>();
        boolean fits;
        synchronized (this) {
            if (lease.closed) {
                return false;
            }
            long before = lease.amount;
            long usedBefore = root.amount;
            set(lease, isRelative ? Math.max(0, before + amount) : amount);
            boolean mustLeaveRoom = lease.leavesRoom && root.amount > usedBefore;
            fits = (!mustLeaveRoom || leavesATenth(lease.scope)) && makeRoom(lease, evicted);
            if (!fits) {
                set(lease, before);
                exceeded.accept(lease.scope);
            }
        }
        evicted.forEach(victim -> victim.onEvicted.ifPresent(Runnable::run));
        return fits;
    }

    private boolean leavesATenth(ResourceScope scope) {
        // Anybody can create scopes of the public, so they count as one.
        Usage holder = root;
        for (int depth = 1; depth <= (scope.isReserved() ? 2 : 1); depth++) {
            holder = Objects.requireNonNull(holder.children.get(scope.at(depth)));
        }
        return holder.amount / 9 <= limit.at(root.scope) - root.amount;
    }

    private boolean makeRoom(Lease lease, List<Lease> evicted) {
        for (Optional<Usage> full = overLimit(lease.scope); full.isPresent(); full = overLimit(lease.scope)) {
            Optional<Lease> victim = victim(full.get(), lease);
            if (victim.isEmpty()) {
                return false;
            }
            close(victim.get());
            exceeded.accept(victim.get().scope);
            evicted.add(victim.get());
        }
        return true;
    }

    /** The lowest scope of a path that holds more than it may. */
    private Optional<Usage> overLimit(ResourceScope scope) {
        Usage over = null;
        Usage usage = root;
        for (int depth = 1; usage != null; depth++) {
            if (usage.amount > limit.at(usage.scope)) {
                over = usage;
            }
            usage = depth <= scope.depth() ? usage.children.get(scope.at(depth)) : null;
        }
        return Optional.ofNullable(over);
    }

    private static Optional<Lease> victim(Usage full, Lease asking) {
        Usage largest = full;
        while (!largest.children.isEmpty()) {
            // Among siblings with equal usage, the oldest is evicted, and the requesting scope only as a last resort.
            // A new scope therefore always gets its first slot.
            largest = largest.children.values().stream()
                    .max(Comparator.<Usage>comparingLong(child -> child.amount)
                            .thenComparing(child -> !asking.scope.isWithin(child.scope)))
                    .orElseThrow();
        }
        boolean own = largest.scope.equals(asking.scope);
        return largest.evictable.stream()
                .filter(other -> other != asking)
                .findFirst()
                .filter(first -> !own || first.state != Lease.State.IN_USE);
    }

    synchronized void mark(Lease lease, Lease.State state) {
        if (lease.state != Lease.State.ENDED) {
            long amount = lease.amount;
            set(lease, 0);
            lease.state = state;
            lease.since = changes++;
            set(lease, amount);
        }
    }

    synchronized void close(Lease lease) {
        set(lease, 0);
        lease.closed = true;
    }

    private void set(Lease lease, long amount) {
        long before = lease.counted();
        lease.amount = amount;
        long more = lease.counted() - before;
        if (more == 0) {
            return;
        }
        Usage usage = root;
        usage.amount += more;
        for (int depth = 1; depth <= lease.scope.depth(); depth++) {
            ResourceScope scope = lease.scope.at(depth);
            Usage child = usage.children.computeIfAbsent(scope, Usage::new);
            child.amount += more;
            if (child.amount == 0) {
                usage.children.remove(scope);
            }
            usage = child;
        }
        if (lease.onEvicted.isPresent() && amount > 0) {
            usage.evictable.add(lease);
        } else if (lease.onEvicted.isPresent()) {
            usage.evictable.remove(lease);
        }
    }
}
