package io.quorate.storage.tree;

import io.quorate.protocol.tree.TreeNode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Accumulates deltas in chunks of memory. As heap objects they would live just long enough to make garbage collection
 * slow. One thread writes; any thread may read.
 */
public final class TreeBuffer {

    private final List<ByteBuffer> chunks = new CopyOnWriteArrayList<>();
    private final Chunks records = new Chunks();
    private final Graft graft = new Graft(records, new Tail(), Sweep.NONE);
    private final Supplier<ByteBuffer> allocator;
    private volatile long root = NodeRecords.UNCHANGED;
    private long bytes;

    /** Creates an empty buffer that takes its chunks, of at least a KiB each, from {@code allocator}. */
    public TreeBuffer(Supplier<ByteBuffer> allocator) {
        this.allocator = allocator;
    }

    /** Adds the next delta. */
    public void graft(TreeNode delta) {
        root = graft.apply(delta, root);
    }

    /** All deltas so far as one. Later ones do not change it. */
    public TreeNode delta() {
        return records.read(root);
    }

    /** The memory in use. For the thread that writes. */
    public long bytes() {
        return bytes;
    }

    /** Gives up the chunks. The buffer and its nodes must not be used any more. */
    public void release(Consumer<ByteBuffer> recycler) {
        chunks.forEach(recycler);
        chunks.clear();
    }

    private final class Chunks extends NodeRecords {
        @Override
        ByteBuffer part(int number) {
            return chunks.get(number);
        }

        @Override
        String name(int number) {
            return "the write buffer";
        }
    }

    private final class Tail extends NodeRecords.Appender {
        private ByteBuffer chunk = ByteBuffer.allocate(0);
        private int end;

        @Override
        long reserve(int length) {
            if (end + length > chunk.capacity()) {
                chunk = allocator.get();
                chunks.add(chunk);
                end = 0;
            }
            return position(chunks.size() - 1, end);
        }

        @Override
        void write(byte[] record, int length) {
            chunk.put(end, record, 0, length);
            end += length;
            bytes += length;
        }
    }
}
