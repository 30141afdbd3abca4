package io.quorate.node.rpc.feed;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The blocks that subscribers needed last. When it is full, the one that was used least recently goes. Not thread-safe. */
final class BlockCache {
    static final int BLOCKS = 8;

    /** A block of 1 MiB can have results of 12 MiB and more, so the number of blocks alone is no limit. */
    static final long BYTES = 32L << 20;

    private record Cached(FinalBlock block, long bytes) {}

    private final Map<Long, Cached> blocks = new LinkedHashMap<>(2 * BLOCKS, 1, true);
    private long bytes;

    Optional<FinalBlock> get(long height) {
        return Optional.ofNullable(blocks.get(height)).map(Cached::block);
    }

    /** Adds a block that is not in the cache. It stays until the next one comes, however large it is. */
    void add(FinalBlock block) {
        Cached added = new Cached(block, block.footprint());
        blocks.put(block.block().height().number(), added);
        bytes += added.bytes();
        Iterator<Cached> oldest = blocks.values().iterator();
        while (blocks.size() > BLOCKS || (bytes > BYTES && blocks.size() > 1)) {
            bytes -= oldest.next().bytes();
            oldest.remove();
        }
    }
}
