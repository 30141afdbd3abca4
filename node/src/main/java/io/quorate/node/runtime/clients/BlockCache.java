package io.quorate.node.runtime.clients;

import io.quorate.protocol.limits.NodeSize;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.Height;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The final blocks that were read last. Subscribers need the same block at the same time, and so do the clients that ask for its
 * transactions, each of which would otherwise decode all of it. Thread-safe.
 */
public final class BlockCache {
    public static final int MAX_BLOCKS = 8;

    /** A block of 1 MiB can have results of 12 MiB and more, so the number of blocks alone does not bound memory. */
    static final long MAX_BYTES = 32L << 20;

    private record Cached(FinalBlock block, long bytes) {}

    private final Map<Long, Cached> blocks = new LinkedHashMap<>(2 * MAX_BLOCKS, 1, true);
    private final BlockStore store;
    private final long maxBytes;
    private long bytes;

    /** Creates an empty cache of a store's blocks. */
    public BlockCache(BlockStore store, NodeSize size) {
        this.store = store;
        this.maxBytes = size.scale(MAX_BYTES, 0);
    }

    /** Reads a block that is durable. One that is being pruned may lack its results and events, so it is not kept. */
    public Optional<FinalBlock> read(Height height) {
        return get(height.number()).or(() -> {
            Optional<FinalBlock> found = FinalBlock.read(store, height);
            found.filter(any -> !store.oldest().isAfter(height)).ifPresent(this::add);
            return found;
        });
    }

    synchronized Optional<FinalBlock> get(long height) {
        return Optional.ofNullable(blocks.get(height)).map(Cached::block);
    }

    /** Adds a block. It stays until the next one comes, however large it is. */
    synchronized void add(FinalBlock block) {
        Cached added = new Cached(block, block.footprint());
        if (blocks.putIfAbsent(block.block().height().number(), added) == null) {
            bytes += added.bytes();
        }
        Iterator<Cached> oldest = blocks.values().iterator();
        while (blocks.size() > MAX_BLOCKS || (bytes > maxBytes && blocks.size() > 1)) {
            bytes -= oldest.next().bytes();
            oldest.remove();
        }
    }
}
