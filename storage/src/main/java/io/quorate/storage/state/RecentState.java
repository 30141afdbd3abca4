package io.quorate.storage.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.checkpoint.CheckpointWriter;
import io.quorate.protocol.checkpoint.StateDisk;
import io.quorate.protocol.checkpoint.StateRecovery;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.storage.ClosedStoreException;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import io.quorate.storage.tree.TreeDamageException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The newest state: what recent blocks changed is in memory, and all else on a {@link RocksStateDisk}.
 *
 * <p>Most blocks change the same entries and the same upper nodes of the tree. So these are not written with each
 * block, but with a checkpoint: when the changes take much memory or their log is long, a thread writes them. The
 * changed entries of each block are in {@link Column#RECENT} until a checkpoint holds them. After a start
 * {@link StateRecovery} replays them.
 *
 * <p>Entries that are {@linkplain StateKey#isWrittenOnce written once} gain nothing from this, and go to their column together with their
 * block. Only their deletions wait for a checkpoint, so that no view loses an entry to a later block.
 *
 * <p>Commits come from one thread. Reads may come from any, and see all changes of a block or none.
 */
public final class RecentState implements MerkleState, AutoCloseable {
    static final Consumer<StateView> NO_READER = view -> {};

    /** A byte of the log counts as this many bytes of memory, because a long log slows down the next start. */
    private static final int LOG_WEIGHT = 5;

    /** Values that were only read take at most this part of a layer; half as much if other threads read them. */
    private static final int CACHE_DIVISOR = 4;

    private static final long MIN_FLUSHED_LOG_BYTES = 1 << 20;

    private final Database database;
    private final RocksStateDisk disk;

    private final IndexHorizon horizon;
    private final ChunkPool pool;
    private final long layerBytes;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "state");
        thread.setDaemon(true);
        return thread;
    });

    /** The number of open views at each height. */
    private final TreeMap<Long, Integer> viewed = new TreeMap<>();

    /** The changes since the last checkpoint; then those of checkpoints that are not written yet. */
    private volatile List<StateLayer> layers;

    /** The reads of this thread have priority in the cache. */
    private volatile Thread committer = Thread.currentThread();

    /** The view that {@link #read} has opened since the last commit or checkpoint. */
    private Optional<SharedView> shared = Optional.empty();

    /** The changes of the newest block. Those that {@link #bypassesLog bypass the log} may not be in the database yet. */
    private volatile StateChanges newestChanges = StateChanges.NONE;

    private long height;
    private Hash root;

    /** Size in bytes of the log since the last checkpoint. */
    private volatile long log;

    private volatile Future<?> checkpoint = CompletableFuture.completedFuture(null);

    /**
     * The state after {@code height}. Replays the changes that are not in a checkpoint yet.
     *
     * @param root the root of that state. A tree with another one counts as {@linkplain #treeDamage damaged}
     * @param maxBytes memory of the changed values at which a checkpoint begins at the latest
     * @throws IllegalArgumentException if the log is malformed
     */
    public RecentState(Database database, Height height, Hash root, long maxBytes) {
        this.database = database;
        this.disk = new RocksStateDisk(database);

        this.horizon = new IndexHorizon(database);
        this.pool = new ChunkPool(maxBytes + maxBytes / 2);
        this.layers = List.of(new StateLayer(pool));
        // Validators execute the same blocks. They should not all write their checkpoints at the same moment.
        this.layerBytes = maxBytes - ThreadLocalRandom.current().nextLong(maxBytes / 5);
        this.height = height.number();
        this.root = root;
        try {
            recover();
        } catch (RuntimeException e) {
            disk.close();
            throw e;
        }
        startWriter();
    }

    /** The thread exists before the first checkpoint, so that a node can lower its priority. */
    private void startWriter() {
        writer.execute(() -> {});
    }

    private void recover() {
        Recovered memory = new Recovered();
        log = StateRecovery.replayLog(disk, new Height(height), memory);
        try {
            StateRecovery.updateTree(memory);
            if (!memory.root().equals(root)) {
                disk.markTreeDamaged(new TreeDamageException("it does not match the root of block " + height));
            }
        } catch (TreeDamageException e) {
            disk.markTreeDamaged(e);
        }
    }

    /** Takes over a state that was recovered from the same database while that was read-only. */
    public RecentState(Database database, RecentState recovered) {
        this.database = database;
        this.disk = new RocksStateDisk(database);
        this.root = recovered.root;
        recovered.treeDamage().ifPresent(disk::markTreeDamaged);
        this.horizon = recovered.horizon;
        this.pool = recovered.pool;
        this.layers = recovered.layers;
        this.layerBytes = recovered.layerBytes;
        this.height = recovered.height;
        this.log = recovered.log;
        startWriter();
    }

    /** The target of a recovery. */
    private final class Recovered implements StateRecovery.Memory {
        @Override
        public Optional<byte[]> get(StateKey key) {
            return RecentState.this.get(key);
        }

        @Override
        public void put(StateKey key, Optional<byte[]> value) {
            layers.getFirst().put(key.toBytes(), value, height, -1);
        }

        @Override
        public <T> T readTree(Function<TreeNode, T> reader) {
            try (RetainedState state = retain()) {
                return state.readTree(reader);
            }
        }

        @Override
        public void graft(TreeNode delta) {
            layers.getFirst().tree().graft(delta);
        }

        @Override
        public Iterator<StateKey> changed() {
            return layers.getFirst().writtenKeys().map(StateKey::of).toList().iterator();
        }
    }

    /** Whether the caller of {@link #commit} must write a change to its column, and not to the log. */
    public static boolean bypassesLog(StateKey key, Optional<byte[]> value) {
        return key.isWrittenOnce() && value.isPresent();
    }

    @Override
    public Optional<byte[]> get(StateKey key) {
        byte[] bytes = key.toBytes();
        List<StateLayer> seen = layers;
        return unwritten(seen, bytes)
                .orElseGet(() -> key.isWrittenOnce()
                        ? newestChanges.of(key).orElseGet(() -> database.get(Column.ofState(bytes), bytes))
                        : stored(seen, bytes));
    }

    @Override
    public StorageException damaged(String what) {
        return database.damaged(Column.RECORDS, what);
    }

    @Override
    public boolean hasExecuted(Transaction transaction) {
        byte[] bytes = IndexedTransaction.key(transaction.id()).toBytes();
        List<StateLayer> seen = layers;
        // The horizon is asked after the layers, because it is raised before a layer is removed.
        return unwritten(seen, bytes)
                .orElseGet(() -> horizon.covers(transaction) ? stored(seen, bytes) : Optional.empty())
                .isPresent();
    }

    private Optional<Optional<byte[]>> unwritten(List<StateLayer> seen, byte[] key) {
        requireOpen();
        for (StateLayer layer : seen) {
            Optional<Optional<byte[]>> found = layer.newest(key);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /**
     * Reads a key that is in none of the layers. A layer is removed only after it is written, so no value is missed.
     */
    private Optional<byte[]> stored(List<StateLayer> seen, byte[] key) {
        Optional<byte[]> stored = database.get(Column.ofState(key), key);
        seen.getFirst().cacheRead(key, stored, cacheBytes(Thread.currentThread().equals(committer)));
        return stored;
    }

    private long cacheBytes(boolean forCommitter) {
        return layerBytes / CACHE_DIVISOR / (forCommitter ? 1 : 2);
    }

    /** Runs a short reader on the state after the newest block. The readers between two commits share one view. */
    public <T> T read(Function<ReadableState, T> reader) {
        SharedView view = retainShared();
        try {
            return reader.apply(view);
        } finally {
            view.release();
        }
    }

    private synchronized SharedView retainShared() {
        requireOpen();
        SharedView view = shared.orElseGet(() -> new SharedView(view(), layers.getFirst(), cacheBytes(false), horizon));
        shared = Optional.of(view);
        view.retain();
        return view;
    }

    private synchronized void releaseShared() {
        shared.ifPresent(SharedView::release);
        shared = Optional.empty();
    }

    /** If the tree is damaged, this waits until it is rebuilt. */
    @Override
    public <T> T readTree(Function<TreeNode, T> reader) {
        try (RetainedState state = retain()) {
            return state.readTree(reader);
        } catch (TreeDamageException e) {
            checkpoint();
        }
        try (RetainedState state = retain()) {
            return state.readTreeOrFail(reader);
        }
    }

    /**
     * The keys of the index of transactions in a half-open range: all that are in memory, and those on disk up to a size.
     */
    public SortedSet<StateKey> indexKeys(StateKey from, StateKey to, int bytes) {
        try (RetainedState state = retain()) {
            SortedSet<StateKey> keys = state.keys(key -> key.compareTo(from) >= 0 && key.compareTo(to) < 0);
            database.range(Column.TRANSACTIONS, from.toBytes(), to.toBytes(), bytes)
                    .forEach(entry -> keys.add(StateKey.of(entry.key())));
            return keys;
        }
    }

    private synchronized RetainedState retain() {
        return new RetainedState(disk, layers, height);
    }

    /** The size of the files of the last checkpoint's tree, in bytes. Thread-safe. */
    public long treeBytes() {
        return disk.treeBytes();
    }

    /** What is wrong with the tree. The next checkpoint rebuilds it. */
    public Optional<TreeDamageException> treeDamage() {
        return disk.treeDamage();
    }

    /** Sets a listener that gets the damage when a rebuild begins, on the writer's thread. */
    public void onTreeRebuild(Consumer<TreeDamageException> listener) {
        disk.onRebuild(listener);
    }

    /**
     * Adds the changes of a block, whose write to {@link Column#RECENT} has begun.
     *
     * @param logged their size there, in bytes
     * @throws StorageException if the last checkpoint failed
     */
    public void commit(Height block, Hash stateRoot, StateChanges changes, long logged) {
        committer = Thread.currentThread();
        Future<?> last = checkpoint;
        long taken = Math.max(layers.getFirst().bytes(), LOG_WEIGHT * log);
        // Backpressure: if the disk is slower than the chain, the chain waits. This bounds memory.
        if (last.isDone() || taken >= layerBytes / 2) {
            await(last);
        }
        if (taken >= layerBytes) {
            beginCheckpoint(NO_READER);
        }
        synchronized (this) {
            releaseShared();
            height = block.number();
            root = stateRoot;
            log += logged;
            newestChanges = changes;
            long read = Optional.ofNullable(viewed.lowerKey(height)).orElse(-1L);
            StateLayer newest = layers.getFirst();
            newest.putAll(changes, height, read);
            newest.tree().graft(changes.tree());
        }
    }

    /** Writes a checkpoint, and returns when it is durable. */
    public void checkpoint() {
        checkpoint(NO_READER);
    }

    /** The same with a reader, as for {@link #beginCheckpoint}. */
    public void checkpoint(Consumer<StateView> reader) {
        beginCheckpoint(reader);
        await(checkpoint);
    }

    /** Writes a checkpoint if the chunks in use take at least {@code minBytes}, and drops the chunks that are free. */
    public void releaseMemory(long minBytes) {
        if (pool.usedBytes() >= minBytes) {
            checkpoint();
        }
        pool.dropFree();
    }

    /**
     * Hands the newest layer to the writer. Waits only if the writer has two layers already.
     *
     * @param reader gets a view of the state after the newest block, on the writer's thread, once it is written. This
     *     view takes no memory, however long it is open
     */
    public void beginCheckpoint(Consumer<StateView> reader) {
        while (!tryBeginCheckpoint(reader)) {
            await(checkpoint);
        }
    }

    private synchronized boolean tryBeginCheckpoint(Consumer<StateView> reader) {
        requireOpen();
        if (layers.size() > 2) {
            return false;
        }
        releaseShared(); // it would keep the layer in memory, and deleted entries on the disk
        StateLayer full = layers.getFirst();
        Height last = new Height(height);
        Hash lastRoot = root;
        boolean longLog = log >= MIN_FLUSHED_LOG_BYTES;
        full.freeze();
        log = 0;
        layers = Stream.concat(Stream.of(new StateLayer(pool)), layers.stream()).toList();
        Future<?> before = checkpoint;
        checkpoint = writer.submit(() -> {
            await(before); // if that one failed, its log must stay
            write(full, last, lastRoot, reader);
            if (longLog) {
                // A flush at this moment discards the truncated log records instead of writing them. A later flush
                // would also write the records that the next checkpoint is going to truncate.
                database.flushAsync(Column.RECENT);
            }
        });
        return true;
    }

    /** See {@link RocksStateDisk#copyTo}. */
    public void copyTo(Path target) {
        disk.copyTo(target);
    }

    private void write(StateLayer layer, Height last, Hash lastRoot, Consumer<StateView> reader) {
        horizon.raise(database, layer.latestExpiry()); // the first step syncs this
        CheckpointWriter steps = new CheckpointWriter(
                disk,
                new StateDisk.Checkpoint(
                        last, lastRoot, layer.changes(), layer.tree().delta()));
        while (!steps.isDone()) {
            steps.step();
        }
        if (!reader.equals(NO_READER)) {
            reader.accept(new StateView(
                    database.view(), new RetainedState(disk, List.of(), last.number()), StateChanges.NONE, () -> {}));
        }
        synchronized (this) {
            layers = List.copyOf(layers.subList(0, layers.size() - 1));
        }
        layer.retire();
    }

    private void requireOpen() {
        if (writer.isShutdown()) {
            throw new ClosedStoreException();
        }
    }

    private static void await(Future<?> checkpoint) {
        try {
            checkpoint.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StorageException("interrupted while the state was written", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof StorageException failure
                    ? failure
                    : new IllegalStateException("the state could not be written", e.getCause());
        }
    }

    /** The state after the newest block, which later commits do not change. It holds memory until it is closed. */
    public synchronized StateView view() {
        long at = height;
        StateView view = new StateView(database.view(), retain(), newestChanges, () -> closed(at));
        viewed.merge(at, 1, Integer::sum);
        return view;
    }

    private synchronized void closed(long at) {
        viewed.computeIfPresent(at, (same, views) -> views == 1 ? null : views - 1);
    }

    /** Stops the writer. A checkpoint that has begun is finished. */
    @Override
    public void close() {
        synchronized (this) {
            releaseShared();
            writer.shutdown();
        }
        try {
            var _ = writer.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        disk.close();
    }
}
