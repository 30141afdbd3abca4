package io.quorate.protocol.consensus;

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
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the parent of a proposal and builds the block. */
final class Proposer {
    private static final Duration MAX_WAIT = Duration.ofMillis(40);

    private final ConsensusConfig config;
    private final BlockTree tree;
    private final Application application;
    private final Effects effects;
    private BlockBudget budget;
    /** The last block that this replica built, until its view has a certificate. */
    private Optional<Built> awaited = Optional.empty();

    /** When this replica last saw the leader of its current view propose. */
    private BlockTime lastProposalAt = BlockTime.EPOCH;

    private Optional<BlockHeader> lastBuilt = Optional.empty();

    private record Built(Round round, List<Transaction> transactions) {}

    Proposer(ConsensusConfig config, BlockTree tree, Application application, Effects effects, Parameters parameters) {
        this.config = config;
        this.tree = tree;
        this.application = application;
        this.effects = effects;
        this.budget = new BlockBudget(parameters.delta(), parameters.limits());
    }

    /**
     * Adopts the parameters of a new epoch. Under other limits or another Delta, the block budget starts small again.
     */
    void beginEpoch(Parameters parameters) {
        if (!budget.suits(parameters)) {
            budget = new BlockBudget(parameters.delta(), parameters.limits());
        }
    }

    /** Learns from a certificate what became of the block that this replica proposed in its view. */
    void certified(Certificate certificate, ViewState state, BlockTime now) {
        budget.certified(certificate, now);
        if (awaited.isEmpty() || !awaited.get().round().equals(certificate.round())) {
            return;
        }
        List<Transaction> transactions = awaited.get().transactions();
        awaited = Optional.empty();
        // consensus.md, Isolation: the senders of a rejected block become suspects. If this replica's own vote is
        // missing, its signer never answered and nobody has seen the block, so nobody is to blame.
        if (certificate.kind() != VoteKind.NULLIFY) {
            effects.proposalAccepted(certificate.round(), transactions);
        } else if (state.own().containsKey(VoteKind.NOTARIZE) && state.isRejected()) {
            effects.proposalRejected(certificate.round(), transactions, now);
        }
    }

    /** Notes a vote, which may be for this replica's last block. */
    void voted(Vote vote, BlockTime now) {
        if (vote.subject().kind() == VoteKind.NOTARIZE) {
            budget.voted(vote.subject().round(), vote.validator(), now);
        }
    }

    /** Notes that a validator of an epoch has requested transactions of a block. */
    void asked(Epoch epoch, ValidatorIndex validator, BlockId block, BlockTime now) {
        if (lastBuilt
                .filter(header -> header.epoch().equals(epoch) && header.id().equals(block))
                .isPresent()) {
            budget.asked(validator, now);
        }
    }

    Optional<Duration> roundTrip() {
        return budget.roundTrip();
    }

    void sawProposal(BlockTime now) {
        lastProposalAt = now;
    }

    /** What a leader can do in its view. */
    sealed interface Plan {
        /** The leader proposes this block, which is either new or the last block of the epoch once more. */
        record Propose(Block block, View parentView) implements Plan {}

        /** There is nothing to propose yet. */
        record Idle() implements Plan {}

        /** More transactions are about to come, so the leader tries again after this time at the latest. */
        record Wait(Duration delay) implements Plan {}

        /** The parent cannot be chosen without a certificate of this view. */
        record NeedsCertificate(View view) implements Plan {}

        /** The parent or one of its ancestors is missing. */
        record NeedsBlock(BlockId block) implements Plan {}

        /**
         * The leader cannot propose. Either the certified parent is invalid, which takes a dishonest quorum, or the new
         * block could not be executed.
         */
        record Impossible(String reason) implements Plan {}
    }

    /** Decides what to propose. If {@code urgent} is true, the leader proposes even an empty block. */
    Plan plan(EpochState epoch, BlockTime now, Iterable<Transaction> pending, boolean urgent) {
        // consensus.md, Propose: the parent is the block of the highest view that has a notarization or finalization.
        // Every view above it must be nullified, because only a nullification proves that a view can never become
        // final.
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
            // The others have gone on above the halt height, where this replica executes nothing.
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
            // consensus.md, Epochs: no block may follow the last block of an epoch, so no descendant can make it final.
            // It is proposed again at once until it has its own finalization. The same holds for the block at the halt
            // height.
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
        Duration wait = timeToWait(epoch.parameters().delta(), now);
        if (!urgent && !wait.isZero() && effects.expectsMoreTransactions(tree.transactionCountAbove(parent.id()))) {
            return new Plan.Wait(wait);
        }
        BlockTime time = BlockTime.max(parent.header().time(), now);
        MerkleState state = tree.stateAfter(parent.id());
        budget.learn(now);
        budget.setOpenViews(epoch.current().number() - epoch.finalized().number() - 1);
        // consensus.md, Blocks and execution: while too much is not final, the block stays empty, so that the backlog
        // fits into the memory of every node.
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
        Application.Outcome outcome = application.propose(state, context, chosen, budget.workPerSource());
        while (outcome instanceof Application.Outcome.Invalid invalid) {
            // This is an internal failure, because transactions that the application rejects were not chosen.
            String reason = invalid.rejection().message();
            if (chosen.isEmpty()) {
                return new Plan.Impossible(reason);
            }
            if (chosen.size() == 1) {
                effects.proposalFailed(epoch.round(), Optional.of(chosen.get(0)), reason);
            }
            // One transaction that cannot be executed must neither stop the chain nor displace the others. So the first
            // half is tried again and again, until it can be executed or only the culprit is left.
            chosen = List.copyOf(chosen.subList(0, chosen.size() / 2));
            outcome = application.propose(state, context, chosen, budget.workPerSource());
        }
        Execution execution = (Execution) outcome;
        List<Transaction> included = execution.included(chosen);
        BlockBudget.StopReason end = BlockBudget.StopReason.of(chosen, included, choice.full());
        if (included.isEmpty() && !chosen.isEmpty()) {
            // consensus.md, Mempool: nobody can pay for them. They would cause empty blocks until they expire.
            effects.dropPending(chosen);
        }
        chosen = included;
        if (chosen.isEmpty() && !urgent) {
            return new Plan.Idle();
        }
        Block block = Block.of(header(epoch, parent, context, chosen, execution), chosen);
        tree.addExecuted(block, execution);
        budget.proposed(
                epoch.round(),
                epoch.set(),
                now,
                end == BlockBudget.StopReason.NONE_PENDING
                                && BlockBudget.isNearlyEmpty(block.header(), execution.work())
                        ? BlockBudget.StopReason.NEARLY_EMPTY
                        : end,
                execution.work(),
                block.header().bodySize());
        lastBuilt = Optional.of(block.header());
        awaited = Optional.of(new Built(epoch.round(), block.transactions()));
        return new Plan.Propose(block, parentView);
    }

    /** consensus.md, When a leader proposes: the wait counts from the previous proposal, so it adds nothing to views that last longer. */
    private Duration timeToWait(Duration delta, BlockTime now) {
        long most = Math.min(MAX_WAIT.toMillis(), delta.toMillis() / 5);
        long elapsed = now.millis() - lastProposalAt.millis();
        // The clock may have been set back.
        return Duration.ofMillis(elapsed < 0 ? 0 : Math.max(0, most - elapsed));
    }

    private BlockHeader header(
            EpochState epoch, Block parent, BlockContext context, List<Transaction> chosen, Execution execution) {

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
                Block.transactionsRoot(chosen),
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
        Application.Checks checks = application.checks(state);
        List<Transaction> chosen = new ArrayList<>();
        Set<TransactionId> ids = new LinkedHashSet<>();
        int bytes = 0;
        int operations = 0;
        int evidenceCount = 0;
        for (Transaction transaction : pending) {
            // Most pending transactions are in blocks that are not final yet, so this cheap check comes first.
            if (inFlight.contains(transaction.id())
                    || ids.contains(transaction.id())
                    || checks.checkInclusion(time, transaction).isPresent()) {
                continue;
            }
            boolean isEvidence = application.isEvidence(transaction);
            if (isEvidence && evidenceCount == Application.MAX_EVIDENCE_PER_BLOCK) {
                // This transaction waits for a later block, but those behind it may still be chosen.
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
            evidenceCount += isEvidence ? 1 : 0;
            operations = totalOperations;
            bytes = total;
        }
        return new Choice(chosen, false);
    }
}
