package io.quorate.node.daemon;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.Optional;

/**
 * Resizes the old generation of the serial collector. After a full collection, Java sizes it by two ratios that can be
 * changed at run time. Its pages take memory only once they are used, so it is kept at a size that a usual load does not outgrow: growing it takes a full collection. Not thread-safe.
 */
final class ElasticHeap {
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    /** The old generation is collected only when it is full, so a larger one would hold more garbage. */
    private static final long USUAL_OLD_BYTES = 48L << 20;

    /** Full collections that follow each other within so many seconds are worth more memory. */
    private static final int FREQUENT_SECONDS = 10;

    /** The percentage of the old generation that is then kept free. */
    private static final long AMPLE_MIN_FREE = 70;

    private final HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final GarbageCollectorMXBean youngCollector;
    private final GarbageCollectorMXBean fullCollector =
            collector("MarkSweepCompact").orElseThrow();
    private final MemoryPoolMXBean eden = pool("Eden Space");
    private final MemoryPoolMXBean old = pool("Tenured Gen");
    private final long usualMinFree = Long.parseLong(option(MIN_FREE));
    private long collections;
    private long edenUsed;
    private long fullCollections;
    private long secondsSinceFull = FREQUENT_SECONDS;

    private ElasticHeap(GarbageCollectorMXBean youngCollector) {
        this.youngCollector = youngCollector;
    }

    /**
     * The heap of this process, if Java has the serial collector, the launcher's options and {@code jdk.management}.
     */
    static Optional<ElasticHeap> find() {
        if (ModuleLayer.boot().findModule("jdk.management").isEmpty()) {
            return Optional.empty();
        }
        return collector("Copy")
                .map(ElasticHeap::new)
                .filter(heap -> heap.option("ShrinkHeapInSteps").equals("false"));
    }

    private static Optional<GarbageCollectorMXBean> collector(String name) {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals(name))
                .findFirst();
    }

    private static MemoryPoolMXBean pool(String name) {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String option(String name) {
        return options.getVMOption(name).getValue();
    }

    /** An estimate of what all threads have allocated since the last call. */
    long allocatedBytes() {
        long count = youngCollector.getCollectionCount();
        MemoryUsage usage = eden.getUsage();
        long bytes = (count - collections) * usage.getCommitted() + usage.getUsed() - edenUsed;
        collections = count;
        edenUsed = usage.getUsed();
        return Math.max(0, bytes);
    }

    /** To be called once a second. While full collections are frequent, the next one enlarges the old generation. */
    void adapt() {
        long count = fullCollector.getCollectionCount();
        secondsSinceFull++;
        if (count > fullCollections) {
            if (secondsSinceFull < FREQUENT_SECONDS || count > fullCollections + 1) {
                options.setVMOption(MIN_FREE, Long.toString(Math.max(usualMinFree, AMPLE_MIN_FREE)));
            }
            fullCollections = count;
            secondsSinceFull = 0;
        } else if (secondsSinceFull == FREQUENT_SECONDS) {
            options.setVMOption(MIN_FREE, Long.toString(usualMinFree));
        }
    }

    /**
     * Returns the unused pages of the old generation to the system, and then gives it its usual size. This takes two
     * full collections: the second needs a ratio that depends on what survives, which only the first tells.
     */
    void reset() {
        collect(0, 0);
        long wanted = Math.min(USUAL_OLD_BYTES, old.getUsage().getMax() / 2);
        long freePercent = 100 - (long) Math.ceil(100.0 * old.getUsage().getUsed() / wanted);
        collect(Math.max(usualMinFree, freePercent), 100);
        fullCollections = fullCollector.getCollectionCount();
    }

    /**
     * Collects, and leaves between these percentages of the old generation free. Later collections do not shrink it.
     */
    private void collect(long minFree, long maxFree) {
        // Java refuses a minimum above the maximum, so the order matters.
        options.setVMOption(MIN_FREE, Long.toString(minFree));
        options.setVMOption(MAX_FREE, Long.toString(maxFree));
        System.gc();
        options.setVMOption(MAX_FREE, "100");
        options.setVMOption(MIN_FREE, Long.toString(usualMinFree));
    }
}
