package io.quorate.storage.state;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.IntFunction;

/**
 * A pool of off-heap buffers, which Java itself would free only at a full garbage collection. It grows to the peak
 * usage, up to a limit, and shrinks only on request. Thread-safe.
 */
final class ChunkPool {
    static final int CHUNK_BYTES = 1 << 20;

    private final Deque<ByteBuffer> free = new ArrayDeque<>();

    private final IntFunction<ByteBuffer> allocator;
    private long unallocated;
    private long allocated;

    /** Creates a pool of at most about this much off-heap memory. */
    ChunkPool(long maxBytes) {
        this(maxBytes, ByteBuffer::allocateDirect);
    }

    ChunkPool(long maxBytes, IntFunction<ByteBuffer> allocator) {
        this.unallocated = maxBytes;
        this.allocator = allocator;
    }

    /** A chunk of at least this size, with any content. Chunks above the usual size or the limit are on the heap. */
    synchronized ByteBuffer take(int bytes) {
        if (bytes > CHUNK_BYTES || (free.isEmpty() && unallocated < CHUNK_BYTES)) {
            return ByteBuffer.allocate(Math.max(bytes, CHUNK_BYTES));
        }
        return free.isEmpty() ? allocate() : free.pop();
    }

    private ByteBuffer allocate() {
        unallocated -= CHUNK_BYTES;
        try {
            ByteBuffer chunk = allocator.apply(CHUNK_BYTES);
            allocated += CHUNK_BYTES;
            return chunk;
        } catch (OutOfMemoryError exhausted) {
            // Untrusted peers can exhaust direct memory, so this must not stop the node. Each retry would wait for a
            // collection.
            unallocated = 0;
            return ByteBuffer.allocate(CHUNK_BYTES);
        }
    }

    synchronized void recycle(ByteBuffer chunk) {
        if (chunk.isDirect()) {
            free.push(chunk);
        }
    }

    /** The off-heap memory that was taken and not recycled. */
    synchronized long usedBytes() {
        return allocated - freeBytes();
    }

    /** Leaves the free chunks to the next full collection. As many may be allocated again. */
    synchronized void dropFree() {
        allocated -= freeBytes();
        unallocated += freeBytes();
        free.clear();
    }

    private long freeBytes() {
        return (long) free.size() * CHUNK_BYTES;
    }
}
