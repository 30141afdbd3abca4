package io.quorate.protocol.limits;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Orders items by hierarchical fair queueing: at each level of the tree, the sibling whose items have cost least is
 * next. A scope therefore gains nothing by having many descendants. The items of one scope keep their order.
 *
 * <p>This class is neither thread-safe nor bounded. {@link Scheduler} is both.
 */
public final class FairQueue<T> {
    /** Idle scopes are forgotten each time the number of siblings has doubled and grown by this many. */
    private static final int IDLE_SCOPES = 16;

    private final Backlog<T> root = new Backlog<>();
    private long sequence;

    private record Entry<T>(T item, long cost) {}

    /**
     * The items of a scope and its descendants. Costs accumulate as <i>virtual time</i>, separately for each parent.
     */
    private static final class Backlog<T> implements Comparable<Backlog<T>> {
        private final Map<ResourceScope, Backlog<T>> children = new LinkedHashMap<>(2);
        /** The children that have items, in the order of their turns. */
        private final TreeSet<Backlog<T>> waiting = new TreeSet<>();

        private final Deque<Entry<T>> entries = new ArrayDeque<>(1);
        /** What this scope has cost, in its parent's virtual time. */
        private double spent;
        /** Of siblings that have cost the same, the one with the lower number is first. */
        private long lastTurn;
        /**
         * The virtual time at which the last turn began. A child that was held back saves up no turns from before it.
         */
        private double turnStart;
        /** What a child that always had items would have got by now. A child that was idle begins here. */
        private double virtualTime;

        private int forgetAt = IDLE_SCOPES;

        boolean isEmpty() {
            return entries.isEmpty() && waiting.isEmpty();
        }

        @Override
        public int compareTo(Backlog<T> other) {
            int bySpent = Double.compare(spent, other.spent);
            return bySpent != 0 ? bySpent : Long.compare(lastTurn, other.lastTurn);
        }
    }

    /**
     * Adds an item after the others of its scope.
     *
     * @param cost what the scope is charged when the item is taken, in any unit that all items share
     */
    public void add(ResourceScope scope, long cost, T item) {
        activate(scope).entries.addLast(new Entry<>(item, cost));
    }

    /** Adds an item before the others of its scope. */
    void addFirst(ResourceScope scope, long cost, T item) {
        activate(scope).entries.addFirst(new Entry<>(item, cost));
    }

    private Backlog<T> activate(ResourceScope scope) {
        Backlog<T> parent = root;
        for (int depth = 1; depth <= scope.depth(); depth++) {
            Backlog<T> child = child(parent, scope.at(depth));
            if (child.isEmpty()) {
                child.spent = Math.max(child.spent, parent.virtualTime);
                parent.waiting.add(child);
            }
            parent = child;
        }
        return parent;
    }

    private Backlog<T> child(Backlog<T> parent, ResourceScope scope) {
        Backlog<T> child = parent.children.get(scope);
        if (child == null) {
            forgetIdle(parent);
            child = new Backlog<>();
            child.spent = parent.virtualTime;
            // A scope that has had no turn yet comes before those that have.
            child.lastTurn = Long.MIN_VALUE + sequence++;
            parent.children.put(scope, child);
        }
        return child;
    }

    private void forgetIdle(Backlog<T> parent) {
        if (parent.children.size() >= parent.forgetAt) {
            // An idle child is remembered while it has used more than its share. Otherwise it could escape its
            // debt by sending expensive items one at a time.
            parent.children
                    .values()
                    .removeIf(child -> child.isEmpty() && (parent.isEmpty() || child.spent <= parent.virtualTime));
            parent.forgetAt = 2 * parent.children.size() + IDLE_SCOPES;
        }
    }

    /** Removes an item that is in the queue. */
    void remove(ResourceScope scope, T item) {
        remove(root, scope, 1, item);
    }

    @SuppressWarnings("ReferenceEquality") // equal items are separate entries
    private void remove(Backlog<T> from, ResourceScope scope, int depth, T item) {
        if (depth <= scope.depth()) {
            Backlog<T> child = child(from, scope.at(depth));
            remove(child, scope, depth + 1, item);
            if (child.isEmpty()) {
                from.waiting.remove(child);
            }
            return;
        }
        for (Iterator<Entry<T>> entries = from.entries.iterator(); entries.hasNext(); ) {
            if (entries.next().item() == item) {
                entries.remove();
                return;
            }
        }
    }

    /** Removes all items that are obsolete, without a charge. */
    public void removeIf(Predicate<T> obsolete) {
        removeIf(root, obsolete);
    }

    private void removeIf(Backlog<T> from, Predicate<T> obsolete) {
        from.entries.removeIf(entry -> obsolete.test(entry.item()));
        from.waiting.forEach(child -> removeIf(child, obsolete));
        from.waiting.removeIf(Backlog::isEmpty);
    }

    /** Removes the next item. A scope whose first item is not {@code ready} is passed over, and keeps its place. */
    public Optional<T> poll(Predicate<T> ready) {
        return poll(root, ready).map(Entry::item);
    }

    private Optional<Entry<T>> poll(Backlog<T> from, Predicate<T> ready) {
        if (!from.entries.isEmpty() && ready.test(from.entries.getFirst().item())) {
            return Optional.of(from.entries.removeFirst());
        }
        for (Backlog<T> child : from.waiting) {
            Optional<Entry<T>> next = poll(child, ready);
            if (next.isPresent()) {
                from.turnStart = Math.max(from.turnStart, child.spent);
                charge(from, child, next.get().cost());
                return next;
            }
        }
        return Optional.empty();
    }

    /** Charges a scope for a cost that became known only after its item was taken. */
    public void charge(ResourceScope scope, long cost) {
        Backlog<T> parent = root;
        for (int depth = 1; depth <= scope.depth(); depth++) {
            Backlog<T> child = child(parent, scope.at(depth));
            charge(parent, child, cost);
            parent = child;
        }
    }

    private void charge(Backlog<T> parent, Backlog<T> child, long cost) {
        parent.waiting.remove(child);
        child.spent = Math.max(child.spent, parent.turnStart) + (double) cost;
        child.lastTurn = sequence++;
        // A child that has no competitor neither runs up a debt nor gains a lead.
        parent.virtualTime = parent.waiting.isEmpty()
                ? child.spent
                : Math.max(parent.turnStart, parent.virtualTime + (double) cost / (parent.waiting.size() + 1));
        if (!child.isEmpty()) {
            parent.waiting.add(child);
        }
    }

    public boolean isEmpty() {
        return root.isEmpty();
    }

    /** Returns the number of scopes that the queue knows, without the root. */
    int scopes() {
        return descendants(root);
    }

    private int descendants(Backlog<T> of) {
        return of.children.values().stream()
                .mapToInt(child -> 1 + descendants(child))
                .sum();
    }
}
