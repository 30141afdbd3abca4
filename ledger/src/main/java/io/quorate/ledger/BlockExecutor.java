package io.quorate.ledger;

import io.quorate.chain.staking.PastSets;
import io.quorate.chain.staking.Production;
import io.quorate.chain.staking.SlashRecords;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.StateTree;
import io.quorate.chain.window.TransactionWindow;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Executes one block under its work limit: see ledger.md, Work. Proposers and validators take the same steps, and no
 * step depends on a later transaction. So a block that ends before the first transaction that does not fit is valid.
 *
 * <p>Upkeep is bounded by counts of its own. It is metered, but never makes a block invalid.
 */
final class BlockExecutor {
    private final Overlay state;
    private final LedgerRules rules;
    private final BlockContext block;
    private final boolean backlog;
    private final List<Transaction> included = new ArrayList<>();
    private final List<TransactionResult> receipts = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private long totalWork;
    /** The part of the work that counts against the limit. */
    private long limitedWork;

    private boolean hasEvidence;

    /** Begins the block with its upkeep. */
    BlockExecutor(ReadableState parent, LedgerRules rules, BlockContext block) {
        this.state = new Overlay(parent);
        this.rules = rules;
        this.block = block;
        this.backlog = upkeep(this::beginBlock);
    }

    /** The limit on the work of the transactions. A backlog of pruned votes gets half of the block. */
    long limit() {
        return backlog ? Ledger.MAX_BLOCK_WORK / 2 : Ledger.MAX_BLOCK_WORK;
    }

    /** Executes a transaction and includes it, if it fits; otherwise changes nothing. The first one always fits. */
    boolean tryInclude(Transaction transaction) {
        TransactionExecutor.Effect effect = new TransactionExecutor(state, rules, block).execute(transaction);
        if (!hasEvidence && Ledger.accuses(transaction)) {
            // Two certificates of a large set exceed the limit by themselves.
            hasEvidence = true;
        } else if (effect.work() > limit() - limitedWork) {
            return false;
        } else {
            limitedWork += effect.work();
        }
        totalWork += effect.work();
        effect.changes().applyTo(state);
        events.addAll(effect.events());
        receipts.add(effect.receipt());
        included.add(transaction);
        return true;
    }

    /** Ends the block after the included transactions. Call it once. */
    Execution finish() {
        ValidatorSet next = upkeep(this::endBlock);
        return new Execution(
                StateTree.update(state), new StateChanges(state.changes()), receipts, events, next, totalWork);
    }

    private boolean beginBlock(Overlay overlay, List<Event> emitted) {
        PastSets.prune(overlay, block.time()).forEach(epoch -> SlashRecords.forget(overlay, epoch));
        Production.count(overlay, block.epoch(), block.proposer());
        return new DecisionUpkeep(overlay, block, emitted).beginBlock();
    }

    private ValidatorSet endBlock(Overlay overlay, List<Event> emitted) {
        TransactionWindow.advance(overlay, block.time(), included);
        if (backlog) {
            // Dropping an entry costs less than creating it, so the backlog shrinks under any load.
            new DecisionUpkeep(overlay, block, emitted).dropBacklog(limitedWork);
        }
        return block.lastOfEpoch() ? new EpochEnd(overlay, block, rules.staking(), emitted).run() : block.validators();
    }

    private <T> T upkeep(BiFunction<Overlay, List<Event>, T> step) {
        Overlay overlay = new Overlay(state);
        List<Event> emitted = new ArrayList<>();
        T result = step.apply(overlay, emitted);
        TransactionExecutor.chargeEvents(overlay.meter(), emitted);
        totalWork += overlay.meter().used();
        overlay.applyTo(state);
        events.addAll(emitted);
        return result;
    }
}
