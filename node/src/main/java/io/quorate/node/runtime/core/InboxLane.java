package io.quorate.node.runtime.core;

import io.quorate.network.limits.ResourceScope;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One lane of the {@link Inbox}: a queue for each sender, and the senders take turns. A sender's backlog therefore delays
 * only its own items. Not thread-safe.
 */
final class InboxLane<T> {
    private final int capacity;
    private final int turnsPerStep;
    private final Map<ResourceScope, Sender<T>> senders = new HashMap<>();
    /** The senders that have items and turns left, the next one first. */
    private final Deque<Sender<T>> ready = new ArrayDeque<>();

    private int size;

    private static final class Sender<T> {
        private final Deque<T> items = new ArrayDeque<>();
        private int turns;
    }

    /**
     * Creates an empty lane.
     *
     * @param capacity the number of items of all senders together
     * @param turnsPerStep how many items of one sender are taken between two calls of {@link #beginStep}
     */
    InboxLane(int capacity, int turnsPerStep) {
        this.capacity = capacity;
        this.turnsPerStep = turnsPerStep;
    }

    /** Adds an item; false if the lane is full, or the sender has {@code share} items already. */
    boolean offer(ResourceScope scope, int share, T item) {
        int waiting = waiting(scope);
        // The first item of a sender always fits, so that a few senders cannot keep all others out.
        if (waiting >= share || (size >= capacity && waiting > 0)) {
            return false;
        }
        Sender<T> sender = senders.computeIfAbsent(scope, first -> new Sender<>());
        if (waiting == 0 && sender.turns < turnsPerStep) {
            ready.addLast(sender);
        }
        sender.items.addLast(item);
        size++;
        return true;
    }

    /** Number of a sender's items. */
    int waiting(ResourceScope scope) {
        Sender<T> sender = senders.get(scope);
        return sender == null ? 0 : sender.items.size();
    }

    /** Gives every sender its turns again. */
    void beginStep() {
        senders.values().removeIf(sender -> sender.items.isEmpty());
        for (Sender<T> sender : senders.values()) {
            if (sender.turns == turnsPerStep) {
                ready.addLast(sender);
            }
            sender.turns = 0;
        }
    }

    /** The item that {@link #remove} would return; null if there is none for this step. */
    @Nullable
    T peek() {
        Sender<T> next = ready.peekFirst();
        return next == null ? null : next.items.getFirst();
    }

    /** Removes the item that {@link #peek} has returned. */
    void remove() {
        Sender<T> sender = ready.removeFirst();
        sender.items.removeFirst();
        size--;
        if (++sender.turns < turnsPerStep && !sender.items.isEmpty()) {
            ready.addLast(sender);
        }
    }

    boolean isEmpty() {
        return size == 0;
    }
}
