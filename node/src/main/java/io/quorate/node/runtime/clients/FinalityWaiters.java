package io.quorate.node.runtime.clients;

import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Completes the futures of callers that wait for transactions to become final. The callers limit their number, by
 * leases of {@code Resource.WAITING_CALLS}. Thread-safe.
 */
public final class FinalityWaiters implements Observer {

    private final BlockStore store;
    private final BlockCache blocks;
    private final Executor afterWrite;
    private final Executor executor;
    private final ConcurrentHashMap<TransactionId, Map<Long, CompletableFuture<FinalTransaction>>> waiting =
            new ConcurrentHashMap<>();
    /** The height up to which blocks are durable. A higher block may be readable already, but is not reported yet. */
    private volatile Height durable;

    private final AtomicLong nextWaiterId = new AtomicLong();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> signals = new CopyOnWriteArrayList<>();
    private final AtomicBoolean notifying = new AtomicBoolean();

    private record Listener(BooleanSupplier wanted, Runnable listener) {}

    /**
     * Creates the waiters for the blocks of a store.
     *
     * @param afterWrite runs its tasks in order, each once the store has written all blocks that were committed before
     * @param executor completes the futures, so that their callbacks never run on the replica's thread
     */
    public FinalityWaiters(BlockStore store, BlockCache blocks, Executor afterWrite, Executor executor) {
        this.afterWrite = afterWrite;
        this.store = store;
        this.blocks = blocks;
        this.executor = executor;
        this.durable = store.head().map(head -> head.block().height()).orElse(Height.ZERO);
    }

    /** Returns a future that completes when the transaction with this id is final and durable. */
    public CompletableFuture<FinalTransaction> when(TransactionId id) {
        return when(id, () -> store.locate(id).isPresent());
    }

    /** The same for a transaction that is at hand. If it is new, this usually reads nothing from the disk. */
    public CompletableFuture<FinalTransaction> when(Transaction transaction) {
        return when(transaction.id(), () -> store.state().hasExecuted(transaction));
    }

    private CompletableFuture<FinalTransaction> when(TransactionId id, BooleanSupplier executed) {
        CompletableFuture<FinalTransaction> future = new CompletableFuture<>();
        long waiterId = nextWaiterId.incrementAndGet();
        waiting.compute(id, (key, all) -> {
            Map<Long, CompletableFuture<FinalTransaction>> some = all == null ? new ConcurrentHashMap<>() : all;
            some.put(waiterId, future);
            return some;
        });
        // Remove the entry when the future completes or is cancelled.
        var _ = future.whenComplete((done, failure) -> remove(id, waiterId));
        // Search after adding the entry: onFinal() reports a later transaction, and this finds an earlier one.
        try {
            // A damaged index must not fail the wait for a new transaction. A damaged block of this one does.
            if (BlockStore.ifReadable(() -> Optional.of(executed.getAsBoolean()))
                    .orElse(false)) {
                find(id).ifPresent(future::complete);
            }
        } catch (RuntimeException e) {
            future.completeExceptionally(e); // removes the entry
            throw e;
        }
        return future;
    }

    private void remove(TransactionId id, long waiterId) {
        waiting.computeIfPresent(id, (key, all) -> {
            all.remove(waiterId);
            return all.isEmpty() ? null : all;
        });
    }

    /** Finds a transaction that is final and durable. */
    public Optional<FinalTransaction> find(TransactionId id) {
        return store.locate(id)
                .filter(location -> !location.height().isAfter(durable))
                .flatMap(location -> blocks.read(location.height())
                        .filter(found -> location.index() < found.results().size())
                        .map(found -> new FinalTransaction(
                                location.height(),
                                location.index(),
                                found.block(),
                                found.results().get(location.index()))));
    }

    /** The height up to which blocks are durable. */
    public Height durable() {
        return durable;
    }

    /**
     * Runs a listener after blocks became durable. Several blocks may share one run. Blocks that become durable while
     * {@code wanted} is false cause no run.
     */
    public void listen(BooleanSupplier wanted, Runnable listener) {
        listeners.add(new Listener(wanted, listener));
    }

    /** Runs an action for each block that becomes durable, on the thread that reports it. It must return at once. */
    public void onDurable(Runnable signal) {
        signals.add(signal);
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Event> events,
            Optional<Certificate> certificate) {
        // consensus.md, Persist before send: clients learn of a block only after the store has written it.
        afterWrite.execute(() -> onFinal(block, results));
    }

    /** Reports a final and durable block. */
    void onFinal(Block block, List<TransactionResult> results) {
        durable = block.height(); // set before reading the entries, so that later callers find the block
        signals.forEach(Runnable::run);
        // Wake no thread if no listener wants a run. A listener that wants one from now on sees the new height.
        if (listeners.stream().anyMatch(each -> each.wanted().getAsBoolean()) && notifying.compareAndSet(false, true)) {
            executor.execute(() -> {
                notifying.set(false);
                listeners.forEach(each -> each.listener().run());
            });
        }
        if (waiting.isEmpty()) {
            return;
        }
        @SuppressWarnings({"HashKeys", "UndefinedEquals"}) // futures are hashed by identity
        Map<CompletableFuture<FinalTransaction>, FinalTransaction> completed = new LinkedHashMap<>();
        for (int i = 0; i < results.size(); i++) {
            Map<Long, CompletableFuture<FinalTransaction>> futures =
                    waiting.get(block.transactions().get(i).id());
            if (futures != null) {
                FinalTransaction done = new FinalTransaction(block.height(), i, block, results.get(i));
                futures.values().forEach(future -> completed.put(future, done));
            }
        }
        if (!completed.isEmpty()) {
            executor.execute(() -> completed.forEach(CompletableFuture::complete));
        }
    }
}
