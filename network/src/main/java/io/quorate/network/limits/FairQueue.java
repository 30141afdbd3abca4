package io.quorate.network.limits;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Orders items by hierarchical fair queueing: at each level of the tree, the sibling whose items have cost least is
 * next. So a scope gains nothing by having many descendants. The items of one scope keep their order. Not thread-safe,
 * and not bounded: {@link WorkerPool} does both.
 */
final class FairQueue<T> {
    /** Of equals, the shorter backlog is first: a queue that was empty has forgotten whose item is still running. */
    private static final Comparator<Backlog<?>> TURNS = Comparator.<Backlog<?>>comparingDouble(backlog -> backlog.spent)
            .thenComparing(backlog -> backlog.served)
            .thenComparingInt(backlog -> backlog.size);

    private final Backlog<T> root = new Backlog<>(ResourceScope.NODE, 0);

    private record Entry<T>(T item, long cost) {}

    /** The items of a scope and its descendants. */
    private static final class Backlog<T> {
        private final ResourceScope scope;
        private final Map<ResourceScope, Backlog<T>> children = new LinkedHashMap<>();
        private final Deque<Entry<T>> entries = new ArrayDeque<>(2);
        private int size;
        private boolean served;
        /** What this scope has cost, in its parent's virtual time. */
        private double spent;
        /** What each child that always had items would have got by now. */
        private double virtualTime;

        Backlog(ResourceScope scope, double spent) {
            this.scope = scope;
            this.spent = spent;
        }
    }

    /** @param cost in any unit that all items share */
    void add(ResourceScope scope, long cost, T item) {
        count(scope, 1).entries.addLast(new Entry<>(item, cost));
    }

    /** Removes an item that is in the queue. */
    void remove(ResourceScope scope, T item) {
        var entries = count(scope, -1).entries.iterator();
        while (entries.hasNext()) {
            if (entries.next().item() == item) {
                entries.remove();
                return;
            }
        }
    }

    private Backlog<T> count(ResourceScope scope, int more) {
        Backlog<T> backlog = root;
        backlog.size += more;
        List<ResourceScope> path = scope.path();
        for (ResourceScope below : path.subList(1, path.size())) {
            Backlog<T> parent = backlog;
            backlog = parent.children.computeIfAbsent(below, first -> new Backlog<>(first, parent.virtualTime));
            backlog.size += more;
            if (backlog.size == 0) {
                parent.children.remove(below);
            }
        }
        return backlog;
    }

    /** Removes the next item of those scopes that may go on. */
    Optional<T> poll(Predicate<ResourceScope> mayGoOn) {
        return poll(root, mayGoOn).map(Entry::item);
    }

    private Optional<Entry<T>> poll(Backlog<T> from, Predicate<ResourceScope> mayGoOn) {
        if (!from.entries.isEmpty() && mayGoOn.test(from.scope)) {
            from.size--;
            return Optional.of(from.entries.removeFirst());
        }
        List<Backlog<T>> waiting = new ArrayList<>(from.children.values());
        waiting.removeIf(child -> child.size == 0);
        waiting.sort(TURNS);
        for (Backlog<T> child : waiting) {
            Optional<Entry<T>> next = poll(child, mayGoOn);
            if (next.isPresent()) {
                double cost = (double) next.get().cost();
                child.served = true;
                child.spent = Math.max(child.spent, from.virtualTime) + cost;
                from.virtualTime += cost / waiting.size();
                from.size--;
                // An idle child is remembered while it has used more than its share. Otherwise it could escape its
                // debt by sending expensive items one at a time.
                from.children
                        .values()
                        .removeIf(each -> each.size == 0 && (from.size == 0 || each.spent <= from.virtualTime));
                return next;
            }
        }
        return Optional.empty();
    }

    boolean isEmpty() {
        return root.size == 0;
    }

    /** Number of scopes that the queue knows, without the root. */
    int scopes() {
        return descendants(root);
    }

    private int descendants(Backlog<T> of) {
        return of.children.values().stream()
                .mapToInt(child -> 1 + descendants(child))
                .sum();
    }
}
