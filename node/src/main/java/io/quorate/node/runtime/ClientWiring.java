package io.quorate.node.runtime;

import io.quorate.node.health.HealthMonitor;
import io.quorate.node.health.Progress;
import io.quorate.node.runtime.clients.BlockCache;
import io.quorate.node.runtime.clients.ClientBatches;
import io.quorate.node.runtime.clients.FinalityWaiters;
import io.quorate.node.runtime.clients.TransactionIntake;
import io.quorate.node.runtime.core.Published;
import io.quorate.protocol.mempool.BacklogLimit;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.storage.blocks.RocksBlockStore;
import java.time.InstantSource;

/**
 * Creates the path on which clients' transactions reach the replica, and on which clients learn that they are final.
 */
final class ClientWiring {
    final BacklogLimit backlog;
    final TransactionIntake intake;
    final BlockCache blockCache;
    final FinalityWaiters finalityWaiters;

    /** Creates the parts. The answers to clients are completed on {@code events}. */
    ClientWiring(
            NodeContext node, RocksBlockStore store, ChainWiring execution, HealthMonitor health, TimerThread events) {
        Published published = node.published;
        TransactionFilter filter = execution.filter;
        this.backlog = new BacklogLimit(
                node.mempool.transactions(), () -> published.snapshot().backlog(), filter::share, System::nanoTime);
        this.intake = new TransactionIntake(
                execution.verifier,
                new ClientBatches(
                        node.inbox,
                        events.delayed(ClientBatches.DELAY),
                        () -> published.snapshot().pendingTransactions()),
                events.executor(),
                backlog::check,
                filter,
                InstantSource.system(),
                () -> health.progress() == Progress.LEFT_BEHIND,
                filter::isFinalized);
        this.blockCache = new BlockCache(store, node.limits.size());
        this.finalityWaiters = new FinalityWaiters(store, blockCache, store::whenWritten, events.executor());
    }
}
