package io.quorate.storage.state;

import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.storage.tree.StoredTree;
import io.quorate.storage.tree.TreeDamageException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The layers and the stored tree of the state at one height. Their memory is held until {@link #close}. Thread-safe.
 */
final class RetainedState implements AutoCloseable {

    private final RocksStateDisk disk;
    private final List<StateLayer> layers;
    private final long height;
    private final List<TreeNode> deltas;
    private final StoredTree stored;

    /** Shared by readers of the tree, since one that outlived its mapping would crash the process. */
    private final ReadWriteLock open = new ReentrantReadWriteLock();

    private boolean closed;

    /** No layer may change or be retired during this call. */
    RetainedState(RocksStateDisk disk, List<StateLayer> layers, long height) {
        this.disk = disk;
        this.layers = layers;
        this.height = height;
        this.deltas = layers.stream().map(layer -> layer.tree().delta()).toList();
        this.stored = disk.acquireTree();
        layers.forEach(StateLayer::retain);
    }

    long height() {
        return height;
    }

    /** The value of a key; empty if it is in no layer. */
    Optional<Optional<byte[]>> get(byte[] key) {
        for (StateLayer layer : layers) {
            Optional<Optional<byte[]>> found = layer.get(key, height);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** The keys that blocks have changed, also after this height. */
    NavigableSet<StateKey> keys(Predicate<StateKey> wanted) {
        return layers.stream()
                .flatMap(StateLayer::writtenKeys)
                .map(StateKey::of)
                .filter(wanted)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** @throws TreeDamageException if the tree is known or found to be damaged */
    <T> T readTree(Function<TreeNode, T> reader) {
        disk.treeDamage().ifPresent(damage -> {
            throw new TreeDamageException(String.valueOf(damage.getMessage()));
        });
        open.readLock().lock();
        try {
            if (closed) {
                throw new IllegalStateException("this view is closed");
            }
            return reader.apply(StateTree.stack(deltas, stored.root()));
        } catch (TreeDamageException e) {
            disk.markTreeDamaged(stored, e);
            throw e;
        } finally {
            open.readLock().unlock();
        }
    }

    /** The same for a reader that does not wait for a rebuild: damage is a {@link StorageException}. */
    <T> T readTreeOrFail(Function<TreeNode, T> reader) {
        try {
            return readTree(reader);
        } catch (TreeDamageException e) {
            throw disk.unreadableTree(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        open.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                layers.forEach(StateLayer::release);
                stored.release();
            }
        } finally {
            open.writeLock().unlock();
        }
    }
}
