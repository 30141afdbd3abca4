package io.quorate.network.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.Optional;

/**
 * Resizes the heap of the serial collector, which does not adapt its young generation to the load. After a full collection it
 * sizes the old generation by two ratios that can be changed at run time, and with {@code -XX:NewRatio=1} it makes the young
 * generation as large, up to {@code -XX:MaxNewSize}. Not thread-safe.
 */
public final class ElasticHeap {
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    private final HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final GarbageCollectorMXBean youngCollector;
    private final MemoryPoolMXBean eden = pool("Eden Space");
    private final MemoryPoolMXBean old = pool("Tenured Gen");
    private final long usualMinFree = option(MIN_FREE);
    private long collections;
    private long edenUsed;

    private ElasticHeap(GarbageCollectorMXBean youngCollector) {
        this.youngCollector = youngCollector;
        allocatedBytes();
    }

    /** The heap of this process, if Java has the serial collector, the launcher's options and {@code jdk.management}. */
    public static Optional<ElasticHeap> find() {
        if (ModuleLayer.boot().findModule("jdk.management").isEmpty()) {
            return Optional.empty();
        }
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals("Copy"))
                .findFirst()
                .map(ElasticHeap::new)
                .filter(heap -> heap.option("NewRatio") == 1);
    }

    private static MemoryPoolMXBean pool(String name) {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private long option(String name) {
        return Long.parseLong(options.getVMOption(name).getValue());
    }

    /** An estimate of what all threads have allocated since the last call. */
    public long allocatedBytes() {
        long count = youngCollector.getCollectionCount();
        MemoryUsage usage = eden.getUsage();
        long bytes = (count - collections) * usage.getCommitted() + usage.getUsed() - edenUsed;
        collections = count;
        edenUsed = usage.getUsed();
        return Math.max(0, bytes);
    }

    /**
     * Gives the young generation about its full size. This takes a full collection, or two if the old generation held much
     * garbage: the ratio depends on what survives, which only a collection tells.
     */
    public void grow() {
        long wanted = option("MaxNewSize");
        for (int tries = 0;
                tries < 2 && eden.getUsage().getCommitted() < eden.getUsage().getMax() * 3 / 4;
                tries++) {
            long live = Math.max(old.getUsage().getUsed(), wanted / 20);
            collect(Math.max(usualMinFree, 100 - 100 * live / wanted), 100);
        }
    }

    /** Returns the unused part of the heap to the system. This takes a full collection. */
    public void shrink() {
        collect(usualMinFree, usualMinFree);
    }

    /** Collects, and leaves between these percentages of the old generation free. Later collections do not shrink it. */
    private void collect(long minFree, long maxFree) {
        // Java refuses a minimum above the maximum, so the order matters.
        options.setVMOption(MAX_FREE, Long.toString(maxFree));
        options.setVMOption(MIN_FREE, Long.toString(minFree));
        System.gc();
        options.setVMOption(MIN_FREE, Long.toString(usualMinFree));
        options.setVMOption(MAX_FREE, "100");
    }
}
