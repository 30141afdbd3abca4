package io.quorate.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ChunkPoolTest {
    /** threat-model.md, An outsider: untrusted peers must not stop a node by using up the memory outside the heap. */
    @Test
    void withoutMemoryOutsideTheHeapChunksAreOnTheHeap() {
        AtomicInteger tries = new AtomicInteger();
        ChunkPool pool = new ChunkPool(8L * ChunkPool.CHUNK_BYTES, bytes -> {
            tries.incrementAndGet();
            throw new OutOfMemoryError("cannot reserve direct buffer memory");
        });

        assertThat(pool.take(1).capacity()).isEqualTo(ChunkPool.CHUNK_BYTES);
        assertThat(pool.take(1).isDirect()).isFalse();
        assertThat(tries).as("each try waits for a garbage collection").hasValue(1);
    }

    @Test
    void droppedChunksAreAllocatedAgainWithinTheLimit() {
        ChunkPool pool = new ChunkPool(2L * ChunkPool.CHUNK_BYTES);
        ByteBuffer kept = pool.take(1);
        ByteBuffer dropped = pool.take(1);
        pool.recycle(dropped);

        pool.dropFree();

        assertThat(pool.usedBytes()).isEqualTo(ChunkPool.CHUNK_BYTES);
        assertThat(pool.take(1)).isNotSameAs(dropped).isNotSameAs(kept).matches(ByteBuffer::isDirect);
        assertThat(pool.take(1).isDirect()).isFalse();
    }
}
