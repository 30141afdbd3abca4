package io.quorate.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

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
}
