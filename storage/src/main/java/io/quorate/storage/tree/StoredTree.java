package io.quorate.storage.tree;

import io.quorate.protocol.tree.TreeNode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The tree of one checkpoint. Its files stay mapped, also if they are deleted, until its last reference is released.
 * Thread-safe.
 */
public final class StoredTree extends NodeRecords {

    private final List<TreeFile> files;
    private final TreeFile.Footer footer;
    private final AtomicInteger references = new AtomicInteger(1);

    /** Takes over one reference to each of some consecutive files. */
    StoredTree(List<TreeFile> files) {
        this.files = List.copyOf(files);
        this.footer = files.isEmpty() ? TreeFile.Footer.NONE : files.getLast().footer();
    }

    /**
     * The root node. No node may be used after {@link #release}.
     *
     * @throws TreeDamageException here or from any node, if its record is damaged
     */
    public TreeNode root() {
        return read(footer.root());
    }

    /** Gives up a reference that {@link TreeStore#acquire} returned. */
    public void release() {
        if (references.decrementAndGet() == 0) {
            files.forEach(TreeFile::release);
        }
    }

    void retain() {
        references.incrementAndGet();
    }

    List<TreeFile> files() {
        return files;
    }

    TreeFile.Footer footer() {
        return footer;
    }

    @Override
    ByteBuffer part(int number) {
        return files.get(number - footer.oldest()).bytes();
    }

    @Override
    String name(int number) {
        return TreeFile.name(number);
    }
}
