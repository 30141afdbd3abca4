package io.quorate.storage.tree;

import io.quorate.protocol.tree.Branch;
import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.tree.TreeBuilder;
import io.quorate.storage.files.FileDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Writes the nodes of a whole tree to files, from the first number on. The files look as if a rotation of {@linkplain Sweep sweeps} had written them,
 * so the next rotation deletes them one by one. Only the last has a root. Not thread-safe.
 */
final class RebuiltFiles implements TreeBuilder.Output, AutoCloseable {

    /** A file of this length ends with its slice. */
    private static final int MIN_BYTES = 16 << 20;

    private final FileDirectory directory;
    private final long maxBytes;
    private TreeFileWriter writer;
    private int finished;

    /** The slice of the latest leaf. */
    private int slice;

    /** @param maxBytes a file of this length ends before its next bucket */
    RebuiltFiles(FileDirectory directory, long maxBytes) throws IOException {
        this.directory = directory;
        this.maxBytes = maxBytes;
        this.writer = new TreeFileWriter(directory, TreeFile.Footer.NONE);
    }

    @Override
    public long append(Bucket bucket) {
        int next = bucket.count() == 0 ? slice : Byte.toUnsignedInt(bucket.leaves()[0]);
        if (writer.length() >= maxBytes || (writer.length() >= MIN_BYTES && next != slice)) {
            try {
                TreeFile.Footer footer = writer.finish(NodeRecords.EMPTY, new SweepPosition(slice + 1, 0), finished++);
                writer = new TreeFileWriter(directory, footer);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        slice = next;
        return writer.append(bucket);
    }

    @Override
    public long append(Branch branch, long left, long right) {
        return writer.append(branch, left, right);
    }

    void finish(long root) throws IOException {
        writer.finish(root, new SweepPosition(SweepPosition.SLICES, 0), finished);
    }

    @Override
    public void close() throws IOException {
        writer.close();
    }
}
