package io.quorate.node.daemon;

import io.quorate.node.runtime.Node;
import java.util.Optional;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the memory of the process follow the node's load (limits.md, Memory follows the load). Not thread-safe. */
final class ElasticMemory {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** Java frees its compilers' memory at this interval. */
    private static final int TRIM_SECONDS = 5;

    private final Node node;
    private final ElasticHeap heap;
    private final Activity activity = new Activity();
    private Optional<Future<?>> storeRelease = Optional.empty();
    private long seconds;
    private boolean canTrim = true;

    private ElasticMemory(Node node, ElasticHeap heap) {
        this.node = node;
        this.heap = heap;
    }

    /** Runs until the node is closed. */
    static void start(Node node, ElasticHeap heap) {
        node.everySecond("memory", new ElasticMemory(node, heap)::check);
    }

    /** In this order: the collection frees the buffers that the store has dropped, and the C library gets them. */
    private void check() {
        heap.adapt();
        if (activity.record(heap.allocatedBytes())) {
            storeRelease = Optional.of(node.releaseStoreMemory());
        }
        if (storeRelease.filter(Future::isDone).isPresent()) {
            storeRelease = Optional.empty();
            LOG.debug("the node is idle: returning memory to the system");
            heap.reset();
        }
        if (canTrim && ++seconds % TRIM_SECONDS == 0) {
            trim();
        }
    }

    /** By itself, glibc returns only the free memory at the end of an arena. */
    private void trim() {
        try {
            CLibrary.call("malloc_trim", 0L);
        } catch (LinkageError e) {
            canTrim = false;
            LOG.debug("the C library keeps its free memory: {}", e.toString());
        }
    }
}
