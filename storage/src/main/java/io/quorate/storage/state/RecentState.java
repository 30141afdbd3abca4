package io.quorate.storage.state;

import io.quorate.protocol.checkpoint.CheckpointWriter;
import io.quorate.protocol.checkpoint.StateRecovery;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateIndex;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Height;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The newest state: the values that recent blocks changed are in memory, all others in the state column.
 *
 * <p>Most blocks change the same entries, above all the upper pages of the state tree. So the column is not written
 * with each block, but with a checkpoint: when the changed values take much memory or their log is long, a thread
 * writes them in one atomic step. The changes of each block are in {@link Column#RECENT} until a checkpoint holds them.
 * After a start {@link StateRecovery} replays them.
 *
 * <p>Commits come from one thread; reads may come from any.
 */
public final class RecentState implements AutoCloseable {
    static final Consumer<StateView> NO_READER = view -> {};

    /** A byte of the log counts as this many bytes of memory, because a long log slows down the next start. */
    private static final int LOG_WEIGHT = 3;

    private final Database database;
    private final RocksStateDisk disk;
    private final StateIndex index;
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

    /** Only the reads of this thread are cached, so that clients cannot cause checkpoints. */
    private volatile Thread committer = Thread.currentThread();

    private long height;

    /** Size in bytes of the log since the last checkpoint. */
    private volatile long log;

    private volatile Future<?> checkpoint = CompletableFuture.completedFuture(null);

    /**
     * The state after {@code height}. Replays the changes that are not in the state column yet.
     *
     * @param maxBytes memory of the changed values at which a checkpoint begins at the latest
     * @throws IllegalArgumentException if the log is malformed
     */
    public RecentState(Database database, StateIndex index, Height height, long maxBytes) {
        this.database = database;
        this.disk = new RocksStateDisk(database);
        this.index = index;
        this.pool = new ChunkPool(maxBytes + maxBytes / 2);
        this.layers = List.of(new StateLayer(pool));
        // Validators execute the same blocks. They should not all write their checkpoints at the same moment.
        this.layerBytes = maxBytes - ThreadLocalRandom.current().nextLong(maxBytes / 5);
        this.height = height.number();
        this.log = StateRecovery.recover(disk, height, index, new Recovered());
    }

    /** Takes over a state that was recovered from the same database while that was read-only. */
    public RecentState(Database database, RecentState recovered) {
        this.database = database;
        this.disk = new RocksStateDisk(database);
        this.index = recovered.index;
        this.pool = recovered.pool;
        this.layers = recovered.layers;
        this.layerBytes = recovered.layerBytes;
        this.height = recovered.height;
        this.log = recovered.log;
    }

    /** The target of a recovery. */
    private final class Recovered implements StateRecovery.Memory {
        @Override
        public Optional<byte[]> get(StateKey key) {
            return RecentState.this.get(key);
        }

        @Override
        public void put(StateKey key, Optional<byte[]> value) {
            layers.get(0).put(key.toBytes(), value, height, -1);
        }

        @Override
        public Iterator<StateKey> changed() {
            return layers.get(0).writtenKeys().stream().map(StateKey::of).iterator();
        }
    }

    /** The newest value of a key. */
    public Optional<byte[]> get(StateKey key) {
        requireOpen();
        byte[] bytes = key.toBytes();
        List<StateLayer> seen = layers;
        for (StateLayer layer : seen) {
            Optional<Optional<byte[]>> found = layer.newest(bytes);
            if (found.isPresent()) {
                return found.get();
            }
        }
        // A layer is removed only after it is written, so no value is missed in between.
        Optional<byte[]> stored = database.get(Column.STATE, bytes);
        // A block that reads a page of the index writes it, too.
        if (Thread.currentThread().equals(committer)
                && !index.contains(key)
                && seen.get(0).bytes() < layerBytes) {
            seen.get(0).cacheRead(bytes, stored);
        }
        return stored;
    }

    /**
     * Adds the changes of a block, which are in {@link Column#RECENT} already.
     *
     * @param logged their size there, in bytes
     * @throws StorageException if the last checkpoint failed
     */
    public void commit(Height block, StateChanges changes, long logged) {
        committer = Thread.currentThread();
        Future<?> last = checkpoint;
        long taken = Math.max(layers.get(0).bytes(), LOG_WEIGHT * log);
        // Backpressure: if the disk is slower than the chain, the chain waits. This bounds memory.
        if (last.isDone() || taken >= layerBytes / 2) {
            await(last);
        }
        if (taken >= layerBytes) {
            beginCheckpoint(NO_READER);
        }
        synchronized (this) {
            height = block.number();
            log += logged;
            long read = Optional.ofNullable(viewed.lowerKey(height)).orElse(-1L);
            StateLayer newest = layers.get(0);
            changes.forEach((key, value) -> newest.put(key.toBytes(), value, height, read));
        }
    }

    /** Writes a checkpoint, and returns when it is durable. */
    public void checkpoint() {
        beginCheckpoint(NO_READER);
        await(checkpoint);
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
        StateLayer full = layers.get(0);
        long last = height;
        full.freeze();
        log = 0;
        layers = Stream.concat(Stream.of(new StateLayer(pool)), layers.stream()).toList();
        Future<?> before = checkpoint;
        checkpoint = writer.submit(() -> {
            await(before); // if that one failed, its log must stay
            write(full, last, reader);
        });
        return true;
    }

    /** See {@link RocksStateDisk#keepingLog}. */
    public void keepingLog(Runnable task) {
        disk.keepingLog(task);
    }

    private void write(StateLayer layer, long last, Consumer<StateView> reader) {
        CheckpointWriter steps = new CheckpointWriter(disk, layer.changes(), new Height(last));
        while (!steps.isDone()) {
            steps.step();
        }
        if (reader != NO_READER) {
            reader.accept(new StateView(database.view(), new Values(List.of(), last), () -> {}));
        }
        synchronized (this) {
            layers = List.copyOf(layers.subList(0, layers.size() - 1));
        }
        layer.retire();
    }

    private void requireOpen() {
        if (writer.isShutdown()) {
            throw new IllegalStateException("the database is closed");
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
        Database.View view = database.view();
        Values values = new Values(layers, height);
        values.layers.forEach(StateLayer::retain);
        viewed.merge(height, 1, Integer::sum);
        return new StateView(view, values, () -> closed(values));
    }

    private synchronized void closed(Values values) {
        viewed.computeIfPresent(values.at, (height, views) -> views == 1 ? null : views - 1);
        values.layers.forEach(StateLayer::release);
    }

    /** What the layers hold at the height of a view. */
    record Values(List<StateLayer> layers, long at) {
        /** The value of a key; empty if it is in no layer. */
        Optional<Optional<byte[]>> get(StateKey key) {
            return layers.stream()
                    .flatMap(layer -> layer.get(key.toBytes(), at).stream())
                    .findFirst();
        }

        /** The keys that blocks have changed, also after this height. */
        NavigableSet<StateKey> keys() {
            return layers.stream()
                    .flatMap(layer -> layer.writtenKeys().stream())
                    .map(StateKey::of)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /** Stops the writer. A checkpoint that has begun is finished. */
    @Override
    public void close() {
        synchronized (this) {
            writer.shutdown();
        }
        try {
            var unused = writer.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
