package io.quorate.node.rpc.feed;

import io.quorate.protocol.limits.NodeSize;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** An LRU cache of blocks for subscribers. Not thread-safe. */
final class BlockCache {
    static final int MAX_BLOCKS = 8;

    /** A block of 1 MiB can have results of 12 MiB and more, so the number of blocks alone does not bound memory. */
    static final long MAX_BYTES = 32L << 20;

    private record Cached(FinalBlock block, long bytes) {}

    private final Map<Long, Cached> blocks = new LinkedHashMap<>(2 * MAX_BLOCKS, 1, true);
    private final long maxBytes;
    private long bytes;

    BlockCache(NodeSize size) {
        this.maxBytes = size.scale(MAX_BYTES, 0);
    }

    Optional<FinalBlock> get(long height) {
        return Optional.ofNullable(blocks.get(height)).map(Cached::block);
    }

    /** Adds a block that is not in the cache. It stays until the next one comes, however large it is. */
    void add(FinalBlock block) {
        Cached added = new Cached(block, block.footprint());
        blocks.put(block.block().height().number(), added);
        bytes += added.bytes();
        Iterator<Cached> oldest = blocks.values().iterator();
        while (blocks.size() > MAX_BLOCKS || (bytes > maxBytes && blocks.size() > 1)) {
            bytes -= oldest.next().bytes();
            oldest.remove();
        }
    }
}
