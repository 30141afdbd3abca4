package io.quorate.storage.tree;

import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.storage.files.FileDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sorts any number of leaves in about 20 MB of the heap. It distributes them over temporary files by one byte of their paths, and a file that
 * is still too long by the next byte. Each file is deleted when it has been read, so that the tree can take its space.
 *
 * <p>Add all leaves, then iterate. I/O errors are thrown as {@link UncheckedIOException}. Not thread-safe.
 */
final class LeafSorter implements Iterator<LeafChange> {

    /** The names of all temporary files begin like this. */
    static final String FILE_PREFIX = "tree-leaves";

    private static final int GROUPS = 1 << Byte.SIZE;
    private static final int RUN_BYTES = 256 * Bucket.LEAF_BYTES;
    private static final int MAX_SORTED_BYTES = 65_536 * Bucket.LEAF_BYTES;

    private final FileDirectory directory;
    private final int depth;

    /** For each group, the leaves that are not written yet, and the length of its file. */
    private final List<ByteBuffer> pending =
            Stream.generate(() -> ByteBuffer.allocate(RUN_BYTES)).limit(GROUPS).toList();

    private final long[] written = new long[GROUPS];
    private int nextGroup;
    private Iterator<LeafChange> sorted = Collections.emptyIterator();

    LeafSorter(FileDirectory directory) {
        this(directory, 0);
    }

    /** @param depth the number of bytes in which the paths of all its leaves agree */
    private LeafSorter(FileDirectory directory, int depth) {
        this.directory = directory;
        this.depth = depth;
    }

    void add(LeafChange leaf) {
        int group = Byte.toUnsignedInt(leaf.bytes()[depth]);
        ByteBuffer run = pending.get(group);
        if (run.put(leaf.bytes()).hasRemaining()) {
            return;
        }
        // The file does not stay open, because a node has no 256 descriptors to spare.
        try (FileDirectory.Handle file =
                written[group] == 0 ? directory.create(name(group)) : directory.open(name(group))) {
            file.write(run.flip(), written[group]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        run.clear();
        written[group] += RUN_BYTES;
    }

    @Override
    public boolean hasNext() {
        while (!sorted.hasNext() && nextGroup < GROUPS) {
            sorted = sort(nextGroup++);
        }
        return sorted.hasNext();
    }

    @Override
    public LeafChange next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return sorted.next();
    }

    private Iterator<LeafChange> sort(int group) {
        if (written[group] > MAX_SORTED_BYTES) {
            LeafSorter finer = new LeafSorter(directory, depth + 1);
            take(group, finer::add);
            return finer;
        }
        List<LeafChange> leaves = new ArrayList<>();
        take(group, leaves::add);
        leaves.sort(null);
        return leaves.iterator();
    }

    private void take(int group, Consumer<LeafChange> reader) {
        ByteBuffer run = pending.get(group);
        drain(run, reader);
        if (written[group] == 0) {
            return;
        }
        try {
            try (FileDirectory.Handle file = directory.open(name(group))) {
                for (long offset = 0; offset < written[group]; offset += RUN_BYTES) {
                    file.read(run.clear(), offset);
                    drain(run, reader);
                }
            }
            directory.delete(name(group));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void drain(ByteBuffer run, Consumer<LeafChange> reader) {
        for (int at = 0; at < run.position(); at += Bucket.LEAF_BYTES) {
            byte[] leaf = new byte[Bucket.LEAF_BYTES];
            run.get(at, leaf);
            reader.accept(new LeafChange(leaf));
        }
    }

    private String name(int group) {
        return FILE_PREFIX + "-" + depth + "-" + group;
    }
}
