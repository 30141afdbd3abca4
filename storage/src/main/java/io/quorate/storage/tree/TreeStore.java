package io.quorate.storage.tree;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.tree.TreeBuilder;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.storage.BasePath;
import io.quorate.storage.ClosedStoreException;
import io.quorate.storage.files.FileDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Keeps the tree of the last checkpoint. Each checkpoint adds one immutable file, with the changed nodes and a {@link
 * Sweep}. A file gets its name only when it is durable, so after a crash the newest one has a complete tree.
 *
 * <p>One thread writes; any thread may read. I/O errors are thrown as {@link StorageException}.
 */
public final class TreeStore implements AutoCloseable {

    /** Offsets and mappings have 31 bits. The rest is for the footer, and for the nodes above the subtrees that a sweep copies. */
    private static final long MAX_FILE_BYTES = Integer.MAX_VALUE - (1 << 20);

    private final FileDirectory directory;
    private final long maxFileBytes;
    private StoredTree current = new StoredTree(List.of());
    private boolean closed;

    /** A store with an empty tree. {@link #load} or {@link #rebuild} must come before the first write. */
    public TreeStore(FileDirectory directory) {
        this(directory, MAX_FILE_BYTES);
    }

    TreeStore(FileDirectory directory, long maxFileBytes) {
        this.directory = directory;
        this.maxFileBytes = maxFileBytes;
    }

    /**
     * Maps the files. It reads only their footers, and changes nothing.
     *
     * @throws TreeDamageException if one is missing or damaged
     */
    public void load() {
        Deque<TreeFile> files = new ArrayDeque<>();
        try {
            List<Integer> numbers = TreeFile.numbers(directory);
            if (numbers.isEmpty()) {
                return;
            }
            files.add(TreeFile.open(directory, numbers.getLast()));
            while (files.getFirst().footer().number() > files.getLast().footer().oldest()) {
                TreeFile.Footer later = files.getFirst().footer();
                files.addFirst(TreeFile.open(directory, later.number() - 1));
                if (files.getFirst().footer().content() != later.previous()) {
                    throw new TreeDamageException(
                            TreeFile.name(later.number()) + " does not follow the file before it");
                }
            }
            install(new StoredTree(List.copyOf(files)));
            files.clear();
        } catch (IOException e) {
            throw failed("read", e);
        } finally {
            files.forEach(TreeFile::release);
        }
    }

    /** The newest tree. The caller must release it. */
    public synchronized StoredTree acquire() {
        if (closed) {
            throw new ClosedStoreException();
        }
        current.retain();
        return current;
    }

    /** Whether the newest tree has a file in common with another one. */
    public synchronized boolean sharesFilesWith(StoredTree other) {
        return other.equals(current) || !Collections.disjoint(other.files(), current.files());
    }

    /** The names of the files of the newest tree. */
    public synchronized List<String> names() {
        return current.files().stream()
                .map(file -> TreeFile.name(file.footer().number()))
                .toList();
    }

    /** The size of the files of the newest tree, in bytes. */
    public synchronized long bytes() {
        return current.files().stream().mapToLong(file -> file.bytes().limit()).sum();
    }

    /**
     * Applies a delta atomically and durably, and deletes the files that are no longer needed.
     *
     * @throws TreeDamageException if it meets damage; the tree is then unchanged
     */
    public void write(TreeNode delta) {
        if (delta instanceof TreeNode.Unchanged) {
            return;
        }
        StoredTree old = acquire();
        try {
            Sweep sweep = Sweep.after(old, delta, maxFileBytes);
            List<TreeFile> kept = old.files().stream()
                    .filter(file -> !sweep.end().isRotationAfter(file.footer().swept()))
                    .toList();
            TreeFile added = writeFile(old, delta, sweep, kept.size());
            kept.forEach(TreeFile::retain);
            install(new StoredTree(
                    Stream.concat(kept.stream(), Stream.of(added)).toList()));
            deleteBelow(added.footer().oldest());
        } catch (UncheckedIOException e) {
            throw failed("write", Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw failed("write", e);
        } finally {
            old.release();
        }
    }

    private TreeFile writeFile(StoredTree old, TreeNode delta, Sweep sweep, int keptFiles) throws IOException {
        try (TreeFileWriter out = new TreeFileWriter(directory, old.footer())) {
            long root = new Graft(old, out, sweep).apply(delta, old.footer().root());
            return TreeFile.open(
                    directory, out.finish(root, sweep.end(), keptFiles).number());
        }
    }

    /**
     * Replaces all files by the tree of a state, and returns its root. Readers see the old tree until then. A crash
     * leaves an empty tree. It takes no more space on the disk than the new tree does, besides a slice of the leaves.
     *
     * @param leaves in any order
     */
    public Hash rebuild(Iterator<LeafChange> leaves) {
        try {
            deleteBelow(Integer.MAX_VALUE);
            for (String name : directory.list()) {
                if (name.startsWith(LeafSorter.FILE_PREFIX)) {
                    directory.delete(name);
                }
            }
            directory.sync();
            LeafSorter sorter = new LeafSorter(directory);
            leaves.forEachRemaining(sorter::add);
            try (RebuiltFiles files = new RebuiltFiles(directory, maxFileBytes)) {
                files.finish(TreeBuilder.build(sorter, files));
            }
        } catch (UncheckedIOException e) {
            throw failed("write", Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw failed("write", e);
        }
        load();
        StoredTree built = acquire();
        try {
            return StateTree.root(built.root());
        } finally {
            built.release();
        }
    }

    private void deleteBelow(int oldest) throws IOException {
        for (int number : TreeFile.numbers(directory)) {
            if (number < oldest) {
                directory.delete(TreeFile.name(number));
            }
        }
    }

    private void install(StoredTree next) {
        StoredTree dropped = next;
        synchronized (this) {
            if (!closed) {
                dropped = current;
                current = next;
            }
        }
        // Outside the lock: unmapping a deleted file frees its space, which may take long.
        dropped.release();
    }

    private StorageException failed(String what, IOException e) {
        return new StorageException(
                "cannot " + what + " the state tree in " + directory.describe("") + BasePath.advised(e)
                        + ", then restart the node",
                e);
    }

    /** Trees that were acquired stay readable until they are released. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            current.release();
        }
    }
}
