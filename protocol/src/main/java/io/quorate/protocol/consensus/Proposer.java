package io.quorate.protocol.consensus;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the parent of a proposal and builds the block. */
final class Proposer {
    private final ConsensusConfig config;
    private final BlockTree tree;
    private final Application application;
    private final Effects effects;
    private BlockBudget budget;
    /** The last block that this replica built, until its view has a certificate. */
    private Optional<Built> awaited = Optional.empty();

    private record Built(Round round, List<Transaction> transactions) {}

    Proposer(ConsensusConfig config, BlockTree tree, Application application, Effects effects, Parameters parameters) {
        this.config = config;
        this.tree = tree;
        this.application = application;
        this.effects = effects;
        this.budget = new BlockBudget(parameters.delta(), parameters.limits());
    }

    /** Called when an epoch begins. Under other limits or another Delta, the budget starts small again. */
    void beginEpoch(Parameters parameters) {
        if (!budget.suits(parameters)) {
            budget = new BlockBudget(parameters.delta(), parameters.limits());
        }
    }

    /** Called for each certificate, with the state of its view, to learn what became of this replica's own blocks. */
    void certified(Certificate certificate, ViewState state, BlockTime now) {
        budget.certified(certificate, now);
        if (awaited.isEmpty() || !awaited.get().round().equals(certificate.round())) {
            return;
        }
        List<Transaction> transactions = awaited.get().transactions();
        awaited = Optional.empty();
        // consensus.md, Isolation. Without the own vote, the signer has not answered, and nobody has seen the block.
        if (certificate.kind() != VoteKind.NULLIFY) {
            effects.proposalAccepted(certificate.round(), transactions);
        } else if (state.own().containsKey(VoteKind.NOTARIZE) && state.isRejected()) {
            effects.proposalRejected(certificate.round(), transactions, now);
        }
    }

    /** What a leader can do in its view. */
    sealed interface Plan {
        /** Propose this block: a new one, or the epoch's last block once more. */
        record Propose(Block block, View parentView) implements Plan {}

        /** There is nothing to propose yet. */
        record Idle() implements Plan {}

        /** The parent cannot be chosen without a certificate of this view. */
        record NeedsCertificate(View view) implements Plan {}

        /** The parent or one of its ancestors is missing. */
        record NeedsBlock(BlockId block) implements Plan {}

        /** The certified parent is invalid, which needs a dishonest quorum, or the new block could not be executed. */
        record Impossible(String reason) implements Plan {}
    }

    /** Decides what to propose; {@code urgent} if the leader should propose even an empty block. */
    Plan plan(EpochState epoch, BlockTime now, Iterable<Transaction> pending, boolean urgent) {
        // consensus.md, Propose: the highest view with a block certificate, all views above it nullified
        View view = epoch.current().plus(-1);
        while (epoch.certifiedBlock(view).isEmpty()) {
            if (!epoch.isNullified(view)) {
                return new Plan.NeedsCertificate(view);
            }
            view = view.plus(-1);
        }
        BlockId parentId = epoch.certifiedBlock(view).orElseThrow();
        Optional<Block> parent = tree.get(parentId);
        if (parent.isEmpty()) {
            return new Plan.NeedsBlock(parentId);
        }
        if (config.isAboveHalt(parent.get().height())) {
            // The others went on above the halt height, where this replica executes nothing.
            return new Plan.Idle();
        }
        if (tree.lacksFinalization(parentId)) {
            return new Plan.Idle();
        }
        BlockRules rules = new BlockRules(config, epoch);
        if (!parentId.equals(tree.head().id())) {
            BlockTree.Result result = tree.execute(parentId, rules);
            if (result instanceof BlockTree.Result.Missing missing) {
                return new Plan.NeedsBlock(missing.block());
            }
            if (result instanceof BlockTree.Result.Invalid invalid) {
                return new Plan.Impossible(invalid.rejection().message());
            }
        }
        if (epoch.isLast(parent.get().header())
                || config.hasReachedHalt(parent.get().height())) {
            // consensus.md, Epochs: the last block is proposed again, at once, until it is final; so is the one at the
            // halt height
            return new Plan.Propose(parent.get(), view);
        }
        return buildBlock(epoch, parent.get(), view, now, pending, urgent);
    }

    private Plan buildBlock(
            EpochState epoch,
            Block parent,
            View parentView,
            BlockTime now,
            Iterable<Transaction> pending,
            boolean urgent) {
        BlockTime time = BlockTime.max(parent.header().time(), now);
        MerkleState state = tree.stateAfter(parent.id());
        budget.setOpenViews(epoch.current().number() - epoch.finalized().number() - 1);
        // consensus.md, Blocks and execution: too many ancestors that are not final
        Choice choice = tree.isBacklogged(parent)
                ? Choice.NONE
                : choose(epoch.parameters().limits(), state, time, pending, tree.transactionsAbove(parent.id()));
        List<Transaction> chosen = choice.transactions();
        if (chosen.isEmpty() && !urgent) {
            return new Plan.Idle();
        }
        BlockContext context = new BlockContext(
                parent.height().next(),
                epoch.epoch(),
                time,
                epoch.set(),
                epoch.leader(epoch.current()),
                epoch.isLastAt(time));
        Application.Outcome outcome = application.propose(state, context, chosen);
        while (outcome instanceof Application.Outcome.Invalid invalid) {
            // An internal failure: transactions that the application refuses were not chosen.
            String reason = invalid.rejection().message();
            if (chosen.isEmpty()) {
                return new Plan.Impossible(reason);
            }
            if (chosen.size() == 1) {
                effects.proposalFailed(epoch.round(), Optional.of(chosen.get(0)), reason);
            }
            // One transaction that cannot be executed must neither stop the chain nor displace the others. So the
            // first half is tried, until it can be executed or only the culprit is left.
            chosen = List.copyOf(chosen.subList(0, chosen.size() / 2));
            outcome = application.propose(state, context, chosen);
        }
        Execution execution = (Execution) outcome;
        List<Transaction> included = execution.included(chosen);
        BlockBudget.StopReason end = BlockBudget.StopReason.of(chosen, included, choice.full());
        chosen = included;
        if (chosen.isEmpty() && !urgent) {
            return new Plan.Idle();
        }
        Block block = Block.of(header(epoch, parent, context, chosen, execution), chosen);
        tree.addExecuted(block, execution);
        budget.proposed(epoch.round(), now, end);
        awaited = Optional.of(new Built(epoch.round(), block.transactions()));
        return new Plan.Propose(block, parentView);
    }

    private BlockHeader header(
            EpochState epoch, Block parent, BlockContext context, List<Transaction> chosen, Execution execution) {
        Hash transactionsRoot =
                MerkleTree.root(chosen.stream().map(Transaction::bytes).toList());
        return new BlockHeader(
                BlockHeader.VERSION,
                config.chain(),
                epoch.epoch(),
                context.height(),
                parent.id(),
                epoch.leader(epoch.current()),
                context.time(),
                chosen.size(),
                Block.operationCount(chosen),
                Block.bodySize(chosen),
                transactionsRoot,
                TransactionResult.root(execution.results()),
                execution.stateRoot(),
                epoch.set().hash(),
                execution.next().hash());
    }

    private record Choice(List<Transaction> transactions, boolean full) {
        static final Choice NONE = new Choice(List.of(), false);
    }

    /** Chooses transactions in the order given, until one does not fit. */
    private Choice choose(
            BlockLimits limits,
            MerkleState state,
            BlockTime time,
            Iterable<Transaction> pending,
            Set<TransactionId> inFlight) {
        List<Transaction> chosen = new ArrayList<>();
        Set<TransactionId> ids = new LinkedHashSet<>();
        int bytes = 0;
        int operations = 0;
        int accusations = 0;
        for (Transaction transaction : pending) {
            // Most pending transactions are in blocks that are not final yet, so this cheap check comes first.
            if (inFlight.contains(transaction.id())
                    || ids.contains(transaction.id())
                    || application.checkInclusion(state, time, transaction).isPresent()) {
                continue;
            }
            boolean accusation = application.isAccusation(transaction);
            if (accusation && accusations == Application.MAX_ACCUSATIONS) {
                // It waits for a later block; other transactions may still be chosen.
                continue;
            }
            int total = bytes + transaction.size();
            int totalOperations = operations + transaction.operations().size();
            boolean fits = chosen.isEmpty()
                    || (chosen.size() < budget.transactions()
                            && totalOperations <= budget.operations()
                            && total <= budget.bytes());
            if (!fits || totalOperations > limits.operations() || total > limits.bytes()) {
                return new Choice(chosen, true);
            }
            chosen.add(transaction);
            ids.add(transaction.id());
            accusations += accusation ? 1 : 0;
            operations = totalOperations;
            bytes = total;
        }
        return new Choice(chosen, false);
    }
}
