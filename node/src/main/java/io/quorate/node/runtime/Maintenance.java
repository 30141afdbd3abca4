package io.quorate.node.runtime;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.runtime.NodeService.Removal;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Height;
import io.quorate.storage.RocksBlockStore;
import io.quorate.storage.Snapshots;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the store while the node runs, one task at a time on its own thread: makes snapshots and removes old blocks,
 * as the settings say and when the operator asks.
 */
final class Maintenance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.storage");

    /** Maximum number of queued tasks. */
    private static final int MAX_QUEUED = 4;

    /** Blocks removed by one task: a second's work or two, so that other tasks and a stop need not wait long. */
    private static final int MAX_REMOVED = 10_000;

    /** Blocks removed by one automatic task. There is one a second, so votes are not delayed. */
    private static final int MAX_REMOVED_AUTOMATICALLY = 2_000;

    /**
     * Automatic removal begins with so many surplus blocks, or a quarter of those that are kept. Freeing their space
     * rewrites the indexes of all blocks, so it must not happen often.
     */
    static final int MIN_SURPLUS = 1_000;

    /** Calls of {@link #startDue}, about one a second, until a failed removal is repeated. */
    static final int PAUSE = 60;

    private final RocksBlockStore store;
    private final Snapshots snapshots;
    private final Supplier<Height> durable;
    private final Optional<Integer> kept;
    private final SnapshotSchedule schedule;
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
     */
    Maintenance(RocksBlockStore store, Snapshots snapshots, Supplier<Height> durable, NodeConfig.Storage settings) {
        this.store = store;
        this.snapshots = snapshots;
        this.durable = durable;
        this.kept = settings.kept();
        this.schedule = new SnapshotSchedule(settings.snapshotInterval(), durable.get(), System::nanoTime);
        thread.allowCoreThreadTimeOut(true);
    }

    /**
     * Starts the tasks that are due by the settings. Called about once a second, always by the same thread.
     *
     * @param leastAge no block is removed that is younger than this, by the time of the newest one
     */
    void startDue(Duration leastAge) {
        if (schedule.take(durable.get())) {
            logFailure(takeSnapshot());
        }
        kept.ifPresent(keep -> removeSurplus(keep, leastAge));
        // Each removal that is still to come would rewrite the indexes again.
        boolean removing = !pruning.isDone()
                || (leastAge.isZero()
                        && !pruning.isCompletedExceptionally()
                        && pruning.join().more());
        if (!removing
                && store.canReclaimSpace()
                && (reclaiming.isCompletedExceptionally() ? ++sinceReclaiming >= PAUSE : reclaiming.isDone())) {
            sinceReclaiming = 0;
            reclaiming = enqueue(() -> {
                store.reclaimSpace();
                return true;
            });
            logFailure(reclaiming);
        }
    }

    private static void logFailure(CompletableFuture<?> task) {
        var unused = task.whenComplete((done, failure) -> {
            if (failure != null && failure.getCause() instanceof StorageException cause) {
                LOG.warn("{}", cause.getMessage());
            }
        });
    }

    private void removeSurplus(int keep, Duration leastAge) {
        if (!pruning.isDone() || (pruning.isCompletedExceptionally() && ++sinceFailure < PAUSE)) {
            return;
        }
        sinceFailure = 0;
        boolean begun = !pruning.isCompletedExceptionally() && pruning.join().more();
        long surplus = durable.get().number() + 1 - keep - store.oldest().number();
        boolean due = begun || surplus >= Math.max(MIN_SURPLUS, keep / 4);
        if (due
                && !isYounger(
                        store.oldest().plus(Math.max(0, Math.min(surplus, MAX_REMOVED_AUTOMATICALLY))), leastAge)) {
            pruning = removeOld(keep, MAX_REMOVED_AUTOMATICALLY);
            logFailure(pruning);
        }
    }

    private boolean isYounger(Height height, Duration age) {
        return BlockStore.ifReadable(() -> store.header(height))
                .flatMap(header -> store.head()
                        .filter(head -> header.time()
                                .plus(age)
                                .isAfter(head.block().header().time())))
                .isPresent();
    }

    CompletableFuture<Snapshots.Taken> takeSnapshot() {
        return enqueue(() -> {
            Snapshots.Taken taken = snapshots.take();
            LOG.info("made snapshot {}", taken.path());
            return taken;
        });
    }

    CompletableFuture<Removal> removeOld(long keep) {
        return removeOld(keep, MAX_REMOVED);
    }

    private CompletableFuture<Removal> removeOld(long keep, int most) {
        return enqueue(() -> {
            Height below = new Height(Math.max(0, durable.get().number() + 1 - keep));
            int removed = store.pruneBlocks(below, most);
            Height oldest = store.oldest();
            boolean more = below.isAfter(oldest);
            if (removed > 0 && !more) {
                store.reclaimSpace();
                LOG.info("removed old blocks; the oldest is now {}", oldest);
            }
            return new Removal(oldest, removed, more);
        });
    }

    private <T> CompletableFuture<T> enqueue(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, thread);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Stops the thread. A running task fails when it next uses the closed store. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
