package io.quorate.node.runtime;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.runtime.NodeService.Removal;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.sync.Retention;
import io.quorate.protocol.types.Height;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.snapshot.Snapshots;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the store while the node runs, one task at a time on its own thread: creates and deletes snapshots, prunes blocks, and merges small tables, on schedule and on request.
 */
final class Maintenance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.storage");

    /** Maximum number of queued tasks. */
    private static final int MAX_QUEUED = 4;

    /** Blocks pruned by one task. That takes a second or two, so other tasks and shutdown do not wait long. */
    private static final int MAX_PRUNED = 10_000;

    /** See {@link Retention}. There is at most one batch a second, so votes are not delayed. */
    static final int MIN_SURPLUS = 1_000;

    /** Calls of {@link #startDue}, about one a second, before a failed task is retried. */
    static final int RETRY_TICKS = 60;

    /** Calls of {@link #startDue} between two searches for small tables. */
    static final int MERGE_TICKS = 60;

    /** The whole node has five seconds to stop. */
    private static final int STOP_SECONDS = 2;

    private final RocksBlockStore store;
    private final Snapshots snapshots;
    private final Supplier<Height> durable;
    private final Optional<Retention> retention;
    private final SnapshotSchedule schedule;

    /** Where the pruning on schedule ends, and that of the running task, which may have been requested. */
    private volatile Height scheduledTarget = Height.ZERO;

    private volatile Height taskTarget = Height.ZERO;
    private volatile CompletableFuture<?> lastSnapshot = CompletableFuture.completedFuture(true);

    private final AtomicLong savedSnapshots = new AtomicLong();
    private final AtomicLong failedSnapshots = new AtomicLong();
    /** Whether the copies of the store must give up their space (storage.md, A nearly full disk). */
    private volatile boolean copiesGiveWay;

    private CompletableFuture<?> deleting = CompletableFuture.completedFuture(true);
    private CompletableFuture<?> merging = CompletableFuture.completedFuture(true);
    private int sinceMerging;
    private int sinceFailure;
    private int sinceReclaiming;
    private CompletableFuture<Boolean> reclaiming = CompletableFuture.completedFuture(true);
    private CompletableFuture<Removal> pruning = CompletableFuture.completedFuture(new Removal(Height.ZERO, 0, false));
    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(MAX_QUEUED), task -> {
                Thread worker = new Thread(task, "maintenance");
                worker.setDaemon(true);
                return worker;
            });

    /**
     * The store must be closed after this object.
     *
     * @param durable returns the height up to which all blocks are on disk
     * @param blockInterval returns that of the current epoch
     * @param jitter see {@link SnapshotSchedule}
     */
    Maintenance(
            RocksBlockStore store,
            Snapshots snapshots,
            Supplier<Height> durable,
            Supplier<Duration> blockInterval,
            NodeConfig.Storage settings,
            double jitter) {
        this.store = store;
        this.snapshots = snapshots;
        this.durable = durable;
        this.retention = settings.kept().map(kept -> new Retention(store, blockInterval, kept, MIN_SURPLUS));
        this.schedule = new SnapshotSchedule(settings, durable.get(), jitter, System::nanoTime);
        thread.prestartCoreThread(); // the daemon lowers its priority once, after the start
    }

    /** Starts the tasks that are due by the settings. Called about once a second, always by the same thread. */
    void startDue(Retention.Demand demand) {
        copiesGiveWay = demand.diskLow() && snapshots.shareTheDatabasesDisk();
        if (copiesGiveWay && deleting.isDone()) {
            deleting = enqueue(this::deleteOldestCopy);
        }
        if (!demand.diskLow() && merging.isDone() && ++sinceMerging >= MERGE_TICKS) {
            sinceMerging = 0;
            merging = enqueue(() -> {
                store.pruner().mergeSmallTables();
                return true;
            });
            logFailure(merging);
        }
        if (schedule.take(demand.durable()) && !copiesGiveWay) {
            // SnapshotPolicy chooses the scheduled offers, so that all nodes offer the same heights.
            logFailure(takeSnapshot(() -> {}));
        }
        retention.ifPresent(policy -> prune(policy, demand));
        // Each remaining batch would rewrite the indexes again.
        boolean removing =
                !pruning.isDone() || retention.filter(Retention::hasMore).isPresent();
        if (!removing
                && store.pruner().canReclaimSpace()
                && (reclaiming.isCompletedExceptionally() ? ++sinceReclaiming >= RETRY_TICKS : reclaiming.isDone())) {
            sinceReclaiming = 0;
            reclaiming = enqueue(() -> {
                store.pruner().reclaimSpace();
                return true;
            });
            logFailure(reclaiming);
        }
    }

    /** A task that {@link #close} interrupts fails too, but says nothing about the disk. */
    private void logFailure(CompletableFuture<?> task) {
        var _ = task.whenComplete((done, failure) -> {
            if (failure != null && !thread.isShutdown() && failure.getCause() instanceof StorageException cause) {
                LOG.warn("{}", cause.getMessage());
            }
        });
    }

    private void prune(Retention policy, Retention.Demand demand) {
        if (!pruning.isDone() || (pruning.isCompletedExceptionally() && ++sinceFailure < RETRY_TICKS)) {
            return;
        }
        sinceFailure = 0;

        Optional<Height> batch = policy.step(demand);
        scheduledTarget = policy.target();
        batch.ifPresent(below -> {
            boolean lastBatch = !policy.hasMore();
            pruning = enqueue(() -> remove(below, lastBatch));
            logFailure(pruning);
        });
    }

    /** See {@link NodeService#oldestKept}. */
    Height oldestKept() {
        return Collections.max(List.of(scheduledTarget, taskTarget, store.oldest()));
    }

    /** Takes a snapshot: runs {@code offer}, which offers the state to peers, and copies the store. */
    CompletableFuture<Snapshots.Taken> takeSnapshot(Runnable offer) {
        CompletableFuture<Snapshots.Taken> taken = enqueue(() -> {
            offer.run();
            return copyStore();
        });
        lastSnapshot = taken;
        return taken;
    }

    /** A failure is not logged, because this is tried every second, and the node reports its nearly full disk anyway. */
    private Optional<Path> deleteOldestCopy() {
        Optional<Path> deleted = snapshots.deleteOldest();
        deleted.ifPresent(path -> LOG.info("deleted snapshot {}, because the disk is nearly full", path));
        return deleted;
    }

    private Snapshots.Taken copyStore() {
        if (copiesGiveWay) {
            throw new StorageException(
                    "the disk is nearly full, so this node keeps no copy of its database: enlarge the disk, or stop the node and run quorate snapshot export");
        }
        try {
            Snapshots.Taken taken = snapshots.take();
            savedSnapshots.incrementAndGet();
            LOG.info("created snapshot {}", taken.path());
            return taken;
        } catch (StorageException e) {
            failedSnapshots.incrementAndGet();
            throw e;
        }
    }

    long savedSnapshots() {
        return savedSnapshots.get();
    }

    long failedSnapshots() {
        return failedSnapshots.get();
    }

    CompletableFuture<Removal> removeOld(long keep) {
        return enqueue(() -> remove(new Height(Math.max(0, durable.get().number() + 1 - keep)), true));
    }

    CompletableFuture<?> releaseMemory() {
        CompletableFuture<Boolean> released = enqueue(() -> {
            store.releaseMemory();
            return true;
        });
        logFailure(released);
        return released;
    }

    private Removal remove(Height below, boolean lastBatch) {
        taskTarget = new Height(Math.min(below.number(), store.oldest().number() + MAX_PRUNED));
        int removed = store.pruner().pruneBlocks(below, MAX_PRUNED);
        Height oldest = store.oldest();
        boolean more = below.isAfter(oldest);
        if (removed > 0 && !more && lastBatch) {
            store.pruner().reclaimSpace();
            LOG.info("pruned old blocks; the oldest is now {}", oldest);
        }
        return new Removal(oldest, removed, more);
    }

    private <T> CompletableFuture<T> enqueue(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, thread);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Stops the thread. A running task fails when it next uses the closed store. A snapshot is awaited, because it
     * opens a store of its own, and would write to the base path after the node has released it.
     */
    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (!lastSnapshot.isDone() && !thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("stopping before a snapshot is complete; the next snapshot removes its files");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
