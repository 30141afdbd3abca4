package io.quorate.node.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;

/**
 * Collects the old generation once it has doubled. The serial collector of Java 17 collects it before it lets it grow.
 * That of Java 25 first lets it grow to the heap's limit, so that garbage would displace the page cache.
 */
public final class FullCollections {
    private static final long MIN_GARBAGE_BYTES = 64L << 20;

    private FullCollections() {}

    /** Returns a check to run about once a second. It does nothing on Java 17, or with another collector. */
    public static Runnable check() {
        Optional<MemoryPoolMXBean> old = Runtime.version().feature() == 17
                ? Optional.empty()
                : ManagementFactory.getMemoryPoolMXBeans().stream()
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
