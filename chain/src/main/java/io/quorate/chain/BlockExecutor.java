package io.quorate.chain;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.slashing.SlashRecords;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.EpochEnd;
import io.quorate.chain.staking.PastSets;
import io.quorate.chain.staking.Production;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.window.OpenPeriod;
import io.quorate.chain.window.TransactionWindow;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.ExecutionTimer;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Executes one block under its work limit: see ledger.md, Work. Proposers and validators take the same steps, and no
 * step depends on a later transaction. So a block that ends before the first transaction that does not fit is valid.
 *
 * <p>Upkeep has limits of its own. It is metered, but never makes a block invalid.
 */
final class BlockExecutor {
    private final MerkleState parent;

    /** The senders in the parent's state. */
    private final Senders senders;

    private final Overlay state;
    private final Router router;
    private final BlockContext block;
    private final BlockSpending spending;
    private final ExecutionTimer timer;
    private final ExecutionTimer.Laps laps;
    private final List<Transaction> included = new ArrayList<>();
    private final List<TransactionResult> results = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private long totalWork;

    /** The part of the work that counts against the limit. */
    private long limitedWork;

    private boolean hasEvidence;

    /** Why a transaction cannot be in the block. */
    sealed interface Exclusion {
        /** It takes the block over its work limit. */
        record BlockFull() implements Exclusion {}

        /** A transaction that it must follow has not executed. Later transactions may still be included. */
        record Early() implements Exclusion {}

        /** The balance that must pay for it is used up. Later transactions may still be included. */
        record OverBudget(Rejection rejection) implements Exclusion {}
    }

    /** Begins the block with an upgrade that is due, and its upkeep. The node must have the modules for both. */
    BlockExecutor(
            MerkleState parent,
            Senders senders,
            ModuleVersions modules,
            BlockContext block,
            BlockSpending spending,
            ExecutionTimer timer) {
        this.spending = spending;
        this.state = new Overlay(parent);
        this.parent = parent;
        this.senders = senders;
        this.block = block;
        this.timer = timer;
        ModuleVersions.due(state).ifPresent(upgrade -> migrate(modules, upgrade));
        this.router = modules.forBlock(state).orElseThrow();
        ExecutionScope own = new ExecutionScope(state, WorkMeter.unlimited());
        PastSets.prune(own.state(), block.time()).forEach(epoch -> SlashRecords.forget(own.state(), epoch));
        Production.count(own.state(), block.epoch(), block.proposer());
        close(own, true);
        for (ModuleHost<?, ?, ?, ?> host : router.hosts()) {
            ExecutionScope scope = new ExecutionScope(state);
            try (var _ = timer.begin(Tasks.beginBlock(block, host.schema().name()))) {
                close(scope, host.beginBlock(scope, block));
            }
        }
        this.laps = timer.start();
    }

    private void migrate(ModuleVersions modules, GovernanceProto.Upgrade upgrade) {
        try (var _ = timer.begin(Tasks.migration(Optional.of(block), upgrade))) {
            totalWork += modules.upgrade(state, events);
        }
    }

    /**
     * Executes a transaction and includes it, or leaves the state as it is and returns why not. The first always fits.
     */
    Optional<Exclusion> tryInclude(Transaction transaction) {
        ExecutionScope scope = scope(state, transaction);
        // Every sender of a block was active in the parent's state, even if the block revokes its key.
        Sender sender = senders.get(transaction.sender());
        Optional<Exclusion> exclusion;
        try (var _ = timer.begin(Tasks.call(Optional.of(block), router, transaction, sender))) {
            exclusion = tryInclude(transaction, scope);
        }
        sender.active()
                .ifPresent(key ->
                        laps.executed(key.member().getName(), scope.meter().used()));
        return exclusion;
    }

    private Optional<Exclusion> tryInclude(Transaction transaction, ExecutionScope scope) {
        boolean evidence = SubmitEvidence.isAloneIn(transaction);

        // The price of a transaction covers this lookup.
        Sender sender = senders.getAfter(state, transaction.sender());
        if (router.link(transaction, sender)
                .filter(link -> link.isEarly().test(state, block.time()))
                .isPresent()) {
            return Optional.of(new Exclusion.Early());
        }
        TransactionResult result = new TransactionExecutor(router, scope, transaction).execute(block, sender);
        // The first evidence of a block is exempt from the work limit, because verifying two certificates of a large
        // validator set can exceed that limit by itself.
        long work = evidence && !hasEvidence ? 0 : scope.meter().used();
        if (work > Chain.MAX_BLOCK_WORK - limitedWork) {
            return Optional.of(new Exclusion.BlockFull());
        }
        // The work of an omitted transaction counts too, so that the limit bounds a leader's time.
        hasEvidence |= evidence;
        limitedWork += work;
        Optional<Rejection> unpaid =
                spending.charge(state, sender, senders.kind(transaction), transaction, scope, result);
        if (unpaid.isPresent()) {
            return unpaid.map(Exclusion.OverBudget::new);
        }
        close(scope, result instanceof TransactionResult.Ok);
        results.add(result);
        included.add(transaction);
        return Optional.empty();
    }

    /** The work so far that counts against the block's limit. */
    long limitedWork() {
        return limitedWork;
    }

    /** The scope in which a transaction executes on a state. */
    static ExecutionScope scope(ReadableState state, Transaction transaction) {
        // The size of the validator set bounds the work of evidence, and no fault may be too large to slash.
        return SubmitEvidence.isAloneIn(transaction)
                ? new ExecutionScope(state, WorkMeter.unlimited())
                : new ExecutionScope(state);
    }

    /** Ends the block after the included transactions. Call it once. */
    Execution finish(Genesis genesis, OpenPeriod period) {
        ExecutionScope scope = new ExecutionScope(state, WorkMeter.unlimited());
        TransactionWindow.advance(scope.state(), block.height(), block.time(), included, period);
        spending.settle(scope.state());
        ValidatorSet next = block.validators();
        if (block.lastOfEpoch()) {
            next = new EpochEnd(scope.state(), block, genesis.staking(), scope.events()).run();
            Governance.endEpoch(scope.state(), genesis, block, next, scope.events());
        }
        scope.events().forEach(scope.meter()::charge);
        close(scope, true);
        StateChanges changes = StateChanges.of(parent, state.changes());
        return new Execution(changes.over(parent).root(), changes, results, events, next, totalWork);
    }

    private void close(ExecutionScope scope, boolean apply) {
        totalWork += scope.meter().used();
        if (apply) {
            scope.state().applyTo(state);
            events.addAll(scope.events());
        } else {
            scope.onFailure().applyTo(state);
        }
    }
}
