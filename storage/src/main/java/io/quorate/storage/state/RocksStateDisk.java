package io.quorate.storage.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.checkpoint.StateDisk;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.Records;
import io.quorate.storage.files.DiskDirectory;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import io.quorate.storage.tree.StoredTree;
import io.quorate.storage.tree.TreeDamageException;
import io.quorate.storage.tree.TreeStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.Spliterators;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;

/**
 * Keeps checkpoints in the columns of the state and a {@link TreeStore}, and their log in {@link Column#RECENT}. If the
 * tree is damaged, the next checkpoint rebuilds it. Thread-safe.
 */
public final class RocksStateDisk implements StateDisk, AutoCloseable {

    private final Database database;
    private final TreeStore tree;

    /** Shared while the database is copied, and exclusive while the tree or the start of the log changes. */
    private final ReadWriteLock copying = new ReentrantReadWriteLock();

    private Optional<TreeDamageException> treeDamage = Optional.empty();
    private volatile Consumer<TreeDamageException> onRebuild = damage -> {};

    /** Opens the tree beside a database, and changes nothing. */
    public RocksStateDisk(Database database) {
        this.database = database;
        this.tree = new TreeStore(new DiskDirectory(database.directory(), false));
        try {
            tree.load();
        } catch (TreeDamageException e) {
            treeDamage = Optional.of(e);
        }
    }

    /** The newest tree. The caller must release it. */
    StoredTree acquireTree() {
        return tree.acquire();
    }

    long treeBytes() {
        return tree.bytes();
    }

    /** What is wrong with the tree, until it is rebuilt. */
    synchronized Optional<TreeDamageException> treeDamage() {
        return treeDamage;
    }

    synchronized void markTreeDamaged(TreeDamageException damage) {
        treeDamage = treeDamage.or(() -> Optional.of(damage));
    }

    /** Records what a reader has found, unless its tree has been replaced since. */
    synchronized void markTreeDamaged(StoredTree read, TreeDamageException damage) {
        if (tree.sharesFilesWith(read)) {
            markTreeDamaged(damage);
        }
    }

    /** The error for a reader that cannot wait for a rebuild. */
    StorageException unreadableTree(String damage) {
        return new StorageException("the state tree in " + database.directory() + " is damaged (" + damage
                + "): a running node rebuilds it; if it is stopped, delete the files tree-* there, and start it");
    }

    void onRebuild(Consumer<TreeDamageException> listener) {
        onRebuild = listener;
    }

    @Override
    public void sync() {
        database.sync();
    }

    @Override
    public void write(Checkpoint checkpoint) {
        ColumnRuns runs = new ColumnRuns(checkpoint.changes());
        while (runs.nextRun()) {
            database.ingest(runs.column, runs);
        }
        holding(copying.writeLock(), () -> writeTree(checkpoint));
    }

    private void writeTree(Checkpoint checkpoint) {
        if (treeDamage().isEmpty()) {
            try {
                tree.write(checkpoint.tree());
                return;
            } catch (TreeDamageException e) {
                markTreeDamaged(e);
            }
        }
        treeDamage().ifPresent(onRebuild);
        if (!rebuildTree().equals(checkpoint.root())) {
            throw database.damaged("its state does not match the root of block " + checkpoint.last());
        }
        synchronized (this) {
            treeDamage = Optional.empty();
        }
    }

    /** Builds the tree of the stored entries, which must not change meanwhile, and returns its root. */
    public Hash rebuildTree() {
        Iterator<Database.Entry> entries =
                database.scan(Column.STATE, new byte[] {StateKey.FIRST_PROVEN}, new byte[] {-1});
        return tree.rebuild(StreamSupport.stream(Spliterators.spliteratorUnknownSize(entries, 0), false)
                .map(entry -> LeafChange.of(entry.key(), Optional.of(entry.value())))
                .iterator());
    }

    @Override
    public void truncateLog(Height last) {
        holding(copying.writeLock(), () -> {
            try (Database.Changes changed = database.new Changes()) {
                changed.deleteBelow(Column.RECENT, Records.key(last.next()));
                changed.write();
            }
        });
    }

    @Override
    public void readLog(Height last, Consumer<byte[]> reader) {
        database.scan(Column.RECENT, Records.key(Height.ZERO), Records.key(last.next()))
                .forEachRemaining(block -> reader.accept(block.value()));
    }

    /**
     * Copies database and tree to a new directory, by hard links if it can. The log is not truncated meanwhile: the
     * copy could lack both a checkpoint and the changes in it.
     */
    void copyTo(Path target) {
        holding(copying.readLock(), () -> {
            database.checkpoint(target);
            try {
                for (String name : tree.names()) {
                    linkOrCopy(database.directory().resolve(name), target.resolve(name));
                }
                BasePath.syncNames(target);
            } catch (IOException e) {
                throw new StorageException("cannot copy the state tree to " + target + BasePath.advised(e), e);
            }
        });
    }

    private static void linkOrCopy(Path file, Path target) throws IOException {
        try {
            Files.createLink(target, file);
        } catch (IOException | UnsupportedOperationException e) {
            Files.copy(file, target);
        }
    }

    private static void holding(Lock lock, Runnable task) {
        lock.lock();
        try {
            task.run();
        } finally {
            lock.unlock();
        }
    }

    /** Closes the tree, but not the database. */
    @Override
    public void close() {
        tree.close();
    }

    /** Divides sorted changes into runs that belong to one column, and iterates over the current run. */
    private static final class ColumnRuns implements Iterator<Change> {
        private final Iterator<Change> all;
        private Optional<Change> ahead;
        private Column column = Column.STATE;

        ColumnRuns(Iterator<Change> all) {
            this.all = all;
            this.ahead = poll(all);
        }

        boolean nextRun() {
            ahead.ifPresent(change -> column = Column.ofState(change.key()));
            return ahead.isPresent();
        }

        @Override
        public boolean hasNext() {
            return ahead.isPresent() && Column.ofState(ahead.get().key()) == column;
        }

        @Override
        public Change next() {
            Change change = ahead.orElseThrow();
            ahead = poll(all);
            return change;
        }

        private static Optional<Change> poll(Iterator<Change> changes) {
            return changes.hasNext() ? Optional.of(changes.next()) : Optional.empty();
        }
    }
}
