package io.quorate.node.runtime.clients;

import io.quorate.network.memory.BoundedMap;
import io.quorate.node.health.IsolationText;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tells a sender why its transaction does not become final although the chain goes on. No peer reports that, so it rests on
 * what this node has seen: a validator meets the same failure at its own turn as leader, and any node sees the blocks that
 * lack the transaction. Another leader may still include it, so this is never a refusal. Thread-safe.
 */
public final class LeftOutTransactions implements Observer {
    /** Beyond this number the oldest explanation is forgotten. */
    private static final int MAX_EXPLAINED = 1_024;

    /** Fewer empty blocks may have been on their way when the transaction arrived. */
    private static final int EMPTY_BLOCKS = 3;

    private static final String PASSED_OVER =
            "the leaders finalize blocks without it, as they do if executing it causes an error of the JVM, or if they"
                    + " disagree on its member's calls: quorate diagnose on a validator names the module";

    private final Supplier<List<Transaction>> pending;
    private final Supplier<List<Isolated>> isolated;
    private final Supplier<Duration> starvedFor;
    private final Function<Transaction, Optional<String>> members;

    /** They outlast the transaction's stay in the mempool, since its sender may ask after the expiry. */
    private final Map<TransactionId, String> explained = Collections.synchronizedMap(BoundedMap.fifo(MAX_EXPLAINED));

    /** For how many empty blocks each transaction was pending, as of the last one. */
    private volatile Map<TransactionId, Integer> emptyBlocks = Map.of();

    /**
     * Creates an instance that knows of no transaction.
     *
     * @param pending the oldest transactions of the mempool
     * @param starvedFor for how long pending transactions have been overdue (consensus.md, Fallback)
     * @param members the member of a transaction's sender
     */
    public LeftOutTransactions(
            Supplier<List<Transaction>> pending,
            Supplier<List<Isolated>> isolated,
            Supplier<Duration> starvedFor,
            Function<Transaction, Optional<String>> members) {
        this.pending = pending;
        this.isolated = isolated;
        this.starvedFor = starvedFor;
        this.members = members;
    }

    @Override
    public void unproposable(Round round, Optional<TransactionId> culprit, String reason) {
        // The reason stays in the log, because it may quote the module.
        culprit.ifPresent(id -> explained.put(
                id,
                "this validator has dropped it, because executing it caused an internal error, such as a stack overflow"
                        + " in a module: quorate diagnose and the node's log say more"));
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Event> events,
            Optional<Certificate> certificate) {
        if (results.isEmpty()) {
            Map<TransactionId, Integer> counts = new HashMap<>();
            pending.get().forEach(each -> counts.put(each.id(), emptyBlocks.getOrDefault(each.id(), 0) + 1));
            emptyBlocks = counts;
        }
    }

    /** Why a transaction that is not final was left out; empty if nothing shows that it was. */
    public Optional<String> explain(TransactionId id) {
        List<Isolated> held = isolated.get();
        boolean passedOver = starvedFor.get().isPositive() || emptyBlocks.getOrDefault(id, 0) >= EMPTY_BLOCKS;
        if (passedOver || !held.isEmpty()) {
            pending.get().stream()
                    .filter(transaction -> transaction.id().equals(id))
                    .findFirst()
                    .ifPresent(transaction -> note(transaction, held, passedOver));
        }
        return Optional.ofNullable(explained.get(id));
    }

    private void note(Transaction transaction, List<Isolated> held, boolean passedOver) {
        Optional<Isolated> own = members.apply(transaction)
                .flatMap(member ->
                        held.stream().filter(one -> one.member().equals(member)).findFirst());
        if (own.isPresent()) {
            explained.put(
                    transaction.id(),
                    IsolationText.problem(own.get().member(), own.get().modules()));
        } else if (passedOver) {
            explained.putIfAbsent(transaction.id(), PASSED_OVER);
        }
    }
}
