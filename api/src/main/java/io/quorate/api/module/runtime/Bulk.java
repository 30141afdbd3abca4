package io.quorate.api.module.runtime;

import java.util.Collection;

/** Stands in for the methods of {@code Collections} that search or fill a collection, and charges for each element. Stateless. */
public final class Bulk {
    private Bulk() {}

    public static boolean addAll(Collection<Object> target, Object[] elements) {
        Meter meter = Meter.current();
        boolean hasChanged = false;
        for (Object element : elements) {
            Charge.insert(meter, target, element);
            hasChanged |= target.add(element);
        }
        return hasChanged;
    }

    public static boolean disjoint(Collection<?> first, Collection<?> second) {
        Meter meter = Meter.current();
        for (Object element : first) {
            Charge.find(meter, second, element);
            if (second.contains(element)) {
                return false;
            }
        }
        return true;
    }
}
