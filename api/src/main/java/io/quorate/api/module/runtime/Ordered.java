package io.quorate.api.module.runtime;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Stands in for the factories of immutable sets and maps, whose order changes with each start of Java. These keep the given order. Stateless. */
@SuppressWarnings("HashKeys") // the module chooses the keys: see metering.md, Limits
public final class Ordered {
    private Ordered() {}

    public static Set<Object> setOf(Object... elements) {
        Set<Object> set = setCopyOf(List.of(elements));
        requireDistinct(set.size(), elements.length);
        return set;
    }

    public static Set<Object> setCopyOf(Collection<?> elements) {
        Meter meter = Meter.current();
        Set<Object> set = new LinkedHashSet<>();
        for (Object element : elements) {
            Charge.insert(meter, set, element);
            set.add(Objects.requireNonNull(element));
        }
        return Collections.unmodifiableSet(set);
    }

    public static Map<Object, Object> mapOf(Object... keysAndValues) {
        List<Map.Entry<?, ?>> entries = new ArrayList<>();
        for (int at = 0; at < keysAndValues.length; at += 2) {
            entries.add(Map.entry(keysAndValues[at], keysAndValues[at + 1]));
        }
        return map(entries);
    }

    public static Map<Object, Object> mapOfEntries(Map.Entry<?, ?>[] entries) {
        return map(List.of(entries));
    }

    public static Map<Object, Object> mapCopyOf(Map<?, ?> map) {
        return map(map.entrySet());
    }

    private static Map<Object, Object> map(Collection<? extends Map.Entry<?, ?>> entries) {
        Meter meter = Meter.current();
        Map<Object, Object> map = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : entries) {
            Charge.insert(meter, map, entry.getKey());
            map.put(Objects.requireNonNull(entry.getKey()), Objects.requireNonNull(entry.getValue()));
        }
        requireDistinct(map.size(), entries.size());
        return Collections.unmodifiableMap(map);
    }

    private static void requireDistinct(int distinct, int all) {
        if (distinct != all) {
            throw new IllegalArgumentException("a key or an element is given twice");
        }
    }
}
