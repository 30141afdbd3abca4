package io.quorate.storage.tree;

import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.storage.files.FileDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Groups the leaves of a whole state by {@linkplain Sweep slice}, in a temporary file. Not thread-safe. */
final class LeafSorter {

    private static final int RUN_BYTES = 256 * Bucket.LEAF_BYTES;

    private final FileDirectory.Handle file;
    private final List<Slice> slices = Stream.generate(
                    () -> new Slice(ByteBuffer.allocate(RUN_BYTES), new ArrayList<>()))
            .limit(Sweep.SLICES)
            .toList();
    private long end;

    /** The leaves that are not written yet, and the offsets of the runs that are. */
    private record Slice(ByteBuffer pending, List<Long> runs) {}

    LeafSorter(FileDirectory.Handle file) {
        this.file = file;
    }

    void add(LeafChange leaf) throws IOException {
        Slice slice = slices.get(Byte.toUnsignedInt(leaf.bytes()[0]));
        if (!slice.pending().put(leaf.bytes()).hasRemaining()) {
            file.write(slice.pending().flip(), end);
            slice.pending().clear();
            slice.runs().add(end);
            end += RUN_BYTES;
        }
    }

    /** The leaves of a slice, in no order. Call it once for each, after all were added. */
    List<LeafChange> take(int index) throws IOException {
        Slice slice = slices.get(index);
        List<LeafChange> leaves = new ArrayList<>();
        drain(slice.pending(), leaves);
        for (long offset : slice.runs()) {
            file.read(slice.pending().clear(), offset);
            drain(slice.pending(), leaves);
        }
        return leaves;
    }

    private static void drain(ByteBuffer run, List<LeafChange> leaves) {
        for (int at = 0; at < run.position(); at += Bucket.LEAF_BYTES) {
            byte[] leaf = new byte[Bucket.LEAF_BYTES];
            run.get(at, leaf);
            leaves.add(new LeafChange(leaf));
        }
    }
}
