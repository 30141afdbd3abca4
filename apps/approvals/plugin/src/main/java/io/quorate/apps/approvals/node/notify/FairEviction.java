package io.quorate.apps.approvals.node.notify;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Chooses what a full collection drops, so that one origin cannot push out the items of the others. */
final class FairEviction {
    private FairEviction() {}

    /** The items beyond the capacity. Each is the first one left of the origin that has the most. */
    static <T> List<T> excess(List<T> items, int capacity, Function<T, String> origin) {
        Map<String, Integer> kept = new TreeMap<>();
        items.forEach(item -> kept.merge(origin.apply(item), 1, Integer::sum));
        Map<String, Integer> toDrop = new HashMap<>();
        for (int size = items.size(); size > capacity; size--) {
            String largest = Collections.max(kept.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            kept.merge(largest, -1, Integer::sum);
            toDrop.merge(largest, 1, Integer::sum);
        }
        List<T> excess = new ArrayList<>();
        for (T item : items) {
            if (toDrop.merge(origin.apply(item), -1, Integer::sum) >= 0) {
                excess.add(item);
            }
        }
        return excess;
    }
}
