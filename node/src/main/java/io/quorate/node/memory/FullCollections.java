package io.quorate.node.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;

/**
 * Collects the old generation once it has doubled. The serial collector first lets it grow to the heap's limit, so that
 * garbage would displace the page cache.
 */
public final class FullCollections {
    private static final long MIN_GARBAGE_BYTES = 64L << 20;

    private FullCollections() {}

    /** Returns a check to run about once a second. It does nothing with another collector. */
    public static Runnable check() {
        Optional<MemoryPoolMXBean> old = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Tenured Gen"))
                .findFirst();
        return () -> old.ifPresent(pool -> {
            if (isDue(pool.getUsage().getUsed(), pool.getCollectionUsage().getUsed())) {
                System.gc();
            }
        });
    }

    static boolean isDue(long usedBytes, long survivedBytes) {
        return usedBytes - survivedBytes > Math.max(MIN_GARBAGE_BYTES, survivedBytes);
    }
}
