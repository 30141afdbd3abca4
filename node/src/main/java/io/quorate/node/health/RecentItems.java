package io.quorate.node.health;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** A ring buffer with the last items that one thread added. Any thread reads without blocking the writer. */
final class RecentItems<T> {
    /** An item with its sequence number, which shows a reader whether the slot was overwritten. */
    private record Slot<T>(long number, T item) {}

    private final AtomicReferenceArray<@Nullable Slot<T>> slots;
    private final AtomicLong added = new AtomicLong();

    RecentItems(int capacity) {
        this.slots = new AtomicReferenceArray<>(capacity);
    }

    /** Adds an item. Only one thread may call this. */
    void add(T item) {
        long number = added.get();
        slots.set((int) (number % slots.length()), new Slot<>(number, item));
        added.set(number + 1);
    }

    /** The current items, oldest first. Items that are overwritten during the call are left out. */
    List<T> items() {
        long end = added.get();
        List<T> items = new ArrayList<>();
        for (long number = Math.max(0, end - slots.length()); number < end; number++) {
            Slot<T> slot = slots.get((int) (number % slots.length()));
            if (slot != null && slot.number() == number) {
                items.add(slot.item());
            }
        }
        return items;
    }
}
