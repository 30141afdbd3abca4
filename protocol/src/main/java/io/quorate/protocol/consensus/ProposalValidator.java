package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether the block of a proposal is valid (consensus.md, Blocks and execution), once {@link Simplex} has found that it extends
 * the notarized chain. The paper leaves this to the application.
 */
final class ProposalValidator {
    private final Context context;
    private final ConsensusConfig config;
    private final BlockTree tree;
    private final Pacemaker pacemaker;
    private final EquivocationDetector equivocations;

    ProposalValidator(Context context, Pacemaker pacemaker, EquivocationDetector equivocations) {
        this.context = context;
        this.config = context.config();
        this.tree = context.tree();
        this.pacemaker = pacemaker;
        this.equivocations = equivocations;
    }

    /** Returns whether this replica has no opinion on a block, because it executes nothing above its halt height. */
    boolean abstainsFrom(Block block) {
        return config.isAboveHalt(block.height());
    }

    /**
     * Returns whether the block is valid. If not, this records that it never will be, or waits for a missing block or
     * for its time. Results of execution are cached, so a repeated call is cheap.
     */
    boolean isValid(ViewState state, BlockProposal proposal) {
        EpochState epoch = context.epoch();
        Validation validation = epoch.isProposedAgain(proposal)
                ? validateReproposal(epoch, proposal.block())
                : validateNewBlock(epoch, proposal, context.now());
        state.recordAheadOfClock(validation instanceof Validation.Early);
        if (validation instanceof Validation.Early early) {
            pacemaker.scheduleRecheck(early.delay());
        } else if (validation instanceof Validation.Invalid invalid) {
            reject(state, proposal, invalid.rejection());
        }
        return validation instanceof Validation.Valid;
    }

    /** Records that a proposal is invalid, because it does not extend the notarized chain. */
    void rejectParent(ViewState state, BlockProposal proposal, String reason) {
        reject(state, proposal, new Rejection(BlockDefect.WRONG_PARENT, reason));
    }

    private void reject(ViewState state, BlockProposal proposal, Rejection rejection) {
        state.recordInvalid();
        context.ports().observer().invalid(proposal.round(), proposal.vote().validator(), proposal.block(), rejection);
        tree.checked(proposal.block().id())
                .ifPresent(block -> equivocations.onProposal(context.epoch(), state, proposal.vote(), block));
    }

    /** The result of validating a proposal. */
    sealed interface Validation {
        /** The proposal may be notarized. */
        record Valid() implements Validation {}

        /** The block is invalid, whatever may still arrive. */
        record Invalid(Rejection rejection) implements Validation {
            Invalid(BlockDefect defect, String message) {
                this(new Rejection(defect, message));
            }
        }

        /** The block or an ancestor is missing. */
        record NeedsBlock() implements Validation {}

        /** The block may be valid, but this replica does not vote for it, because it is behind. */
        record Abstain() implements Validation {}

        /** The block's time is ahead of this replica's clock. The proposal is validated again after the delay. */
        record Early(Duration delay) implements Validation {}
    }

    /**
     * Validates a block that is proposed a second time. Only the last block of an epoch, or the block at the halt
     * height, may be. See consensus.md, Epochs.
     */
    private Validation validateReproposal(EpochState epoch, Block block) {
        if (!epoch.isLast(block.header()) && !config.hasReachedHalt(block.height())) {
            return new Validation.Invalid(
                    BlockDefect.PROPOSED_AGAIN, "it is proposed again but is not the last of its epoch");
        }
        return validateExecution(epoch, block);
    }

    private Validation validateNewBlock(EpochState epoch, BlockProposal proposal, BlockTime now) {
        BlockHeader header = proposal.block().header();
        if (!header.proposer().equals(epoch.leader(proposal.round().view()))) {
            return new Validation.Invalid(
                    BlockDefect.WRONG_PROPOSER,
                    "it names proposer " + header.proposer() + ", who does not lead its view");
        }
        Optional<Block> parent = tree.get(header.parent());
        if (parent.isEmpty()) {
            return new Validation.NeedsBlock();
        }
        // consensus.md, Blocks and execution: a leader must not move the chain's time ahead, so the vote waits until
        // this replica's clock has nearly reached the block's time. A block that only keeps its parent's time is
        // exempt, because its leader had no choice.
        BlockTime latest = now.plus(ConsensusConfig.CLOCK_TOLERANCE);
        if (header.time().isAfter(parent.get().header().time()) && header.time().isAfter(latest)) {
            long ahead = Math.min(
                    header.time().millis() - latest.millis(),
                    epoch.parameters().delta().toMillis());
            return new Validation.Early(Duration.ofMillis(Math.max(1, ahead)));
        }
        return validateExecution(epoch, proposal.block());
    }

    private Validation validateExecution(EpochState epoch, Block block) {
        if (block.id().equals(tree.head().id())) {
            return new Validation.Valid();
        }
        if (!tree.holds(block.id())) {
            return new Validation.NeedsBlock();
        }
        if (tree.lacksFinalization(block.id())) {
            return new Validation.Abstain();
        }
        BlockTree.Result result = tree.execute(block.id(), new BlockRules(config, epoch));
        if (result instanceof BlockTree.Result.Missing) {
            return new Validation.NeedsBlock();
        }
        if (result instanceof BlockTree.Result.Invalid invalid) {
            return new Validation.Invalid(invalid.rejection());
        }
        return new Validation.Valid();
    }
}
