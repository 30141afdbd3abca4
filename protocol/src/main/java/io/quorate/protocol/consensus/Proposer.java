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
import io.quorate.protocol.types.Height;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** Builds the block that a leader proposes, once {@link Simplex} has chosen its parent. */
final class Proposer {
    private final Context context;
    private final ConsensusConfig config;
    private final BlockTree tree;
    private final Application application;
    private final TransactionSource transactions;
    private final Heuristics heuristics;
    private final Pacemaker pacemaker;
    private BlockBudget budget;

    /** The last block that this replica built, until its view has a certificate. */
    private Optional<Built> awaited = Optional.empty();

    private Optional<BlockHeader> lastBuilt = Optional.empty();
    private Optional<Attempt> lastAttempt = Optional.empty();

    /** The last round in which this replica could not propose. It keeps the failure from being reported twice. */
    private Round impossibleIn = Round.GENESIS;

    private record Built(Round round, BlockTime began, List<Transaction> transactions) {}

    /** What an attempt to build a block depends on. It searches the mempool and may execute, so an equal one is not repeated. */
    private record Attempt(
            Round round, BlockId parent, View finalized, long arrivals, int expiredTimers, boolean mayBeEmpty) {}

    Proposer(Context context, Heuristics heuristics, Pacemaker pacemaker) {
        Parameters parameters = context.epoch().parameters();
        this.context = context;
        this.config = context.config();
        this.tree = context.tree();
        this.application = context.ports().application();
        this.transactions = context.ports().transactions();
        this.heuristics = heuristics;
        this.pacemaker = pacemaker;
        this.budget = new BlockBudget(
                parameters.delta(), parameters.limits(), context.ports().filter());
    }

    /** Adopts the parameters of a new epoch. Under other limits or another Delta, the block budget starts small again. */
    void beginEpoch() {
        Parameters parameters = context.epoch().parameters();
        if (!budget.suits(parameters)) {
            budget = new BlockBudget(
                    parameters.delta(), parameters.limits(), context.ports().filter());
        }
    }

    /** Learns from a certificate what became of the block that this replica proposed in its view. */
    void certified(Certificate certificate, ViewState state) {
        budget.certified(certificate, context.now());
        if (awaited.isEmpty() || !awaited.get().round().equals(certificate.round())) {
            return;
        }
        List<Transaction> proposed = awaited.get().transactions();
        BlockTime began = awaited.get().began();
        awaited = Optional.empty();
        // consensus.md, Isolation: the senders of a rejected block become suspects. If this replica's own vote is
        // missing, its signer never answered and nobody has seen the block, so nobody is to blame. Nor is anybody
        // for a late rejection, which the timers of the others may have caused.
        if (certificate.kind() != VoteKind.NULLIFY) {
            transactions.accepted(certificate.round(), proposed);
        } else if (state.own().containsKey(VoteKind.NOTARIZE) && state.isRejected() && pacemaker.isInFirstHalf(began)) {
            transactions.rejected(certificate.round(), proposed, context.now());
        }
    }

    /** Notes a vote, which may be for this replica's last block. */
    void voted(Vote vote) {
        if (vote.subject().kind() == VoteKind.NOTARIZE) {
            budget.voted(vote.subject().round(), vote.validator(), context.now());
        }
    }

    /** Notes that a validator has requested transactions of a block. */
    void asked(ValidatorIndex validator, BlockId block) {
        if (lastBuilt
                .filter(header -> header.epoch().equals(context.epoch().epoch())
                        && header.id().equals(block))
                .isPresent()) {
            budget.asked(validator, context.now());
        }
    }

    Optional<Duration> roundTrip() {
        return budget.roundTrip();
    }

    /**
     * Returns the block to propose on a notarized parent: a new one, or the parent once more if that is the last of its epoch. Returns
     * nothing if the leader waits, or lacks a block.
     */
    Optional<Block> blockOn(BlockId parentId) {
        EpochState epoch = context.epoch();
        Optional<Block> parent = tree.get(parentId);
        if (parent.isEmpty()) {
            return Optional.empty();
        }
        // In the first case the others have gone on above the halt height, where this replica executes nothing.
        if (config.isAboveHalt(parent.get().height()) || tree.lacksFinalization(parentId)) {
            return Optional.empty();
        }
        if (!parentId.equals(tree.head().id())) {
            BlockTree.Result result = tree.execute(parentId, new BlockRules(config, epoch));
            if (result instanceof BlockTree.Result.Missing) {
                return Optional.empty();
            }
            if (result instanceof BlockTree.Result.Invalid invalid) {
                // This takes a dishonest quorum.
                return impossible(invalid.rejection().message());
            }
        }
        if (epoch.isLast(parent.get().header())
                || config.hasReachedHalt(parent.get().height())) {
            // consensus.md, Epochs: no block may follow the last block of an epoch, so no descendant can make it final.
            // It is proposed again at once until it has its own finalization. The same holds for the block at the halt
            // height.
            return parent;
        }
        boolean mayBeEmpty = !heuristics.waitsForATransaction();
        Optional<Attempt> attempt = Optional.of(new Attempt(
                epoch.round(),
                parentId,
                epoch.finalized(),
                transactions.arrivals(),
                context.view().expiredTimers(),
                mayBeEmpty));
        if (attempt.equals(lastAttempt)) {
            return Optional.empty();
        }
        lastAttempt = attempt;
        return heuristics.waitsForMoreTransactions(parent.get())
                ? Optional.empty()
                : build(epoch, parent.get(), mayBeEmpty);
    }

    private Optional<Block> impossible(String reason) {
        Round round = context.epoch().round();
        if (!impossibleIn.equals(round)) {
            impossibleIn = round;
            context.ports().observer().unproposable(round, Optional.empty(), reason);
        }
        return Optional.empty();
    }

    private Optional<Block> build(EpochState epoch, Block parent, boolean mayBeEmpty) {
        BlockTime now = context.now();
        BlockTime time = BlockTime.max(parent.header().time(), now);
        MerkleState state = tree.stateAfter(parent.id());
        budget.learn(now);
        Choice choice = new Choice(application.checks(state), time, tree.transactionsAbove(parent.id()));
        if (parent.height().equals(Height.ZERO)) {
            config.opening().apply(time).forEach(choice::offer);
        }
        // consensus.md, Blocks and execution: while too much is not final, the block stays empty, so that the backlog
        // fits into the memory of every node.
        if (!tree.isBacklogged(parent)) {
            transactions.offerPending(choice::offer);
        }
        List<Transaction> chosen = choice.chosen;
        if (chosen.isEmpty() && !mayBeEmpty) {
            return Optional.empty();
        }
        BlockContext blockContext = new BlockContext(
                parent.height().next(),
                epoch.epoch(),
                time,
                epoch.set(),
                epoch.leader(epoch.current()),
                epoch.isLastAt(time));
        LongSupplier workPerSource = budget.workPerSource(context.ports().nanos());
        Application.Outcome outcome = application.propose(state, blockContext, chosen, workPerSource);
        while (outcome instanceof Application.Outcome.Invalid invalid) {
            // This is an internal failure, because transactions that the application rejects were not chosen.
            String reason = invalid.rejection().message();
            if (chosen.isEmpty()) {
                return impossible(reason);
            }
            if (chosen.size() == 1) {
                transactions.ban(chosen.getFirst());
                context.ports()
                        .observer()
                        .unproposable(
                                epoch.round(), Optional.of(chosen.getFirst().id()), reason);
            }
            // One transaction that cannot be executed must neither stop the chain nor displace the others. So the first
            // half is tried again and again, until it can be executed or only the culprit is left.
            chosen = List.copyOf(chosen.subList(0, chosen.size() / 2));
            outcome = application.propose(state, blockContext, chosen, workPerSource);
        }
        Execution execution = (Execution) outcome;
        List<Transaction> included = execution.included(chosen);
        BlockBudget.StopReason end = BlockBudget.StopReason.of(chosen, included, choice.isFull);
        if (included.isEmpty() && !chosen.isEmpty()) {
            // consensus.md, Mempool: nobody can pay for them. They would cause empty blocks until they expire.
            transactions.drop(chosen);
        }
        chosen = included;
        if (chosen.isEmpty() && !mayBeEmpty) {
            return Optional.empty();
        }
        Block block = Block.of(header(epoch, parent, blockContext, chosen, execution), chosen);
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
        awaited = Optional.of(new Built(epoch.round(), now, block.transactions()));
        return Optional.of(block);
    }

    private BlockHeader header(
            EpochState epoch, Block parent, BlockContext blockContext, List<Transaction> chosen, Execution execution) {
        return new BlockHeader(
                BlockHeader.VERSION,
                config.chain(),
                epoch.epoch(),
                blockContext.height(),
                parent.id(),
                epoch.leader(epoch.current()),
                blockContext.time(),
                chosen.size(),
                Block.operationCount(chosen),
                Block.bodySize(chosen),
                Block.transactionsRoot(chosen),
                TransactionResult.root(execution.results()),
                execution.stateRoot(),
                epoch.set().hash(),
                execution.next().hash());
    }

    /** The transactions that a block takes of those that it is offered. */
    private final class Choice {
        private final Application.Checks checks;
        private final BlockTime time;

        /** The transactions of this block and of its ancestors that are not final. */
        private final Set<TransactionId> proposed;

        private final List<Transaction> chosen = new ArrayList<>();
        private int bytes;
        private int operations;
        private int evidenceCount;
        private boolean isFull;

        Choice(Application.Checks checks, BlockTime time, Set<TransactionId> inFlight) {
            this.checks = checks;
            this.time = time;
            this.proposed = inFlight;
        }

        /** Takes a transaction if it may and fits. Returns false if it does not fit. */
        boolean offer(Transaction transaction) {
            // Most pending transactions are in blocks that are not final yet, so this cheap check comes first.
            if (proposed.contains(transaction.id())
                    || checks.checkInclusion(time, transaction).isPresent()) {
                return true;
            }
            boolean isEvidence = application.isEvidence(transaction);
            if (isEvidence && evidenceCount == Application.MAX_EVIDENCE_PER_BLOCK) {
                // This transaction waits for a later block, but those behind it may still be chosen.
                return true;
            }
            int total = bytes + transaction.size();
            int totalOperations = operations + transaction.operations().size();
            boolean fits = chosen.isEmpty()
                    || (chosen.size() < budget.transactions()
                            && totalOperations <= budget.operations()
                            && total <= budget.bytes());
            BlockLimits limits = context.epoch().parameters().limits();
            if (!fits || totalOperations > limits.operations() || total > limits.bytes()) {
                isFull = true;
                return false;
            }
            chosen.add(transaction);
            proposed.add(transaction.id());
            evidenceCount += isEvidence ? 1 : 0;
            operations = totalOperations;
            bytes = total;
            return true;
        }
    }
}
