package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * States the conditions for casting each kind of vote. They are the first of two defences: whatever they allow, {@code
 * SafetyRules} still refuses to sign a vote that would contradict an earlier one.
 */
final class Voter {
    private final ConsensusConfig config;
    private final BlockTree tree;

    Voter(ConsensusConfig config, BlockTree tree) {
        this.config = config;
        this.tree = tree;
    }

    /** Returns whether this replica may notarize a proposal in a view, if the proposal is valid. */
    static boolean mayNotarize(EpochState epoch, ViewState state) {
        // consensus.md, Notarize: a validator votes for at most one block in a view, and for none after it has given up
        // the view.
        return epoch.self().isPresent()
                && !state.invalid()
                && state.canSend(VoteKind.NOTARIZE)
                && !state.sent(VoteKind.NULLIFY);
    }

    /**
     * Returns whether this replica may vote to finalize a notarized block. With that vote it promises never to nullify
     * the view.
     */
    static boolean mayFinalize(EpochState epoch, ViewState state) {
        // consensus.md, Notarization: the certificate shows that a quorum has validated and stored the block, so this
        // replica need not have voted for it, or even hold it.
        return epoch.self().isPresent()
                && state.view().isAfter(epoch.closed())
                && !state.sent(VoteKind.NULLIFY)
                && state.canSend(VoteKind.FINALIZE)
                && !state.leaderEquivocated();
    }

    /**
     * Returns why this replica should give up the current view now, or nothing if it should not or must not. If several
     * reasons apply, the one that tells the operator most is returned.
     */
    static Optional<NullifyReason> nullifyReason(
            EpochState epoch, ViewState state, Predicate<ValidatorIndex> silent, LeaderPunctuality punctuality) {
        // consensus.md, Nullify: a validator that has voted to finalize a view never gives it up. That is why no view
        // can be both finalized and nullified.
        if (epoch.self().isEmpty() || !state.canSend(VoteKind.NULLIFY) || state.sent(VoteKind.FINALIZE)) {
            return Optional.empty();
        }
        ValidatorIndex leader = epoch.leader(state.view());
        if (state.invalid()) {
            return Optional.of(NullifyReason.INVALID_PROPOSAL);
        }
        if (state.sent(VoteKind.NOTARIZE) && state.isRejected()) {
            return Optional.of(NullifyReason.PROPOSAL_REJECTED);
        }
        if (state.tally().voteOf(leader, VoteSubject.nullify(epoch.round())).isPresent()) {
            return Optional.of(NullifyReason.LEADER_NULLIFIED);
        }
        if (!state.proposalSeen() && silent.test(leader)) {
            return Optional.of(NullifyReason.LEADER_INACTIVE);
        }
        if (!state.sent(VoteKind.NOTARIZE)
                && punctuality.hasFastClock(leader, state.view(), epoch.self().orElseThrow())) {
            return Optional.of(NullifyReason.LEADER_CLOCK_AHEAD);
        }
        if (state.leaderTimedOut() && !state.proposalSeen() && !state.mayHaveLongProposal(leader)) {
            return Optional.of(NullifyReason.LEADER_TIMEOUT);
        }
        return state.timedOut() ? Optional.of(NullifyReason.VIEW_TIMEOUT) : Optional.empty();
    }

    /** Asserts that a vote which this replica is about to cast fits its view and its other votes in that view. */
    static void requireConsistent(EpochState epoch, ViewState state, VoteSubject vote) {
        if (vote.kind() == VoteKind.FINALIZE) {
            CoreInvariant.FINALIZES_ONLY_NOTARIZED.require(
                    state.certificate(VoteKind.NOTARIZE)
                            .map(Certificate::subject)
                            .equals(Optional.of(vote.as(VoteKind.NOTARIZE))),
                    vote);
            CoreInvariant.NEVER_NULLIFIES_AND_FINALIZES.require(!state.sent(VoteKind.NULLIFY), vote);
        } else {
            CoreInvariant.VOTES_IN_CURRENT_VIEW.require(vote.round().equals(epoch.round()), vote);
            CoreInvariant.NEVER_NULLIFIES_AND_FINALIZES.require(
                    vote.kind() != VoteKind.NULLIFY || !state.sent(VoteKind.FINALIZE), vote);
        }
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

        /** A certificate of this view is missing. */
        record NeedsCertificate(View view) implements Validation {}

        /** The block or an ancestor is missing. */
        record NeedsBlock(BlockId block) implements Validation {}

        /**
         * The block may be valid, but this replica does not vote for it, because the block is above the halt height or
         * the replica is behind.
         */
        record Abstain() implements Validation {}

        /** The block's time is ahead of this replica's clock. The proposal is validated again after the delay. */
        record Early(Duration delay) implements Validation {}
    }

    /** Decides whether this replica can vote for a proposal now, never, or once something has arrived. */
    Validation validate(EpochState epoch, BlockProposal proposal, BlockTime now) {
        // consensus.md, Notarize: the parent must be certified, and every view between the parent's and this one must
        // be nullified. A view that may have become final has no nullification, so no valid proposal can bypass a final
        // block.
        View view = proposal.round().view();
        View parentView = proposal.vote().subject().parentView();
        Block block = proposal.block();
        if (parentView.isBefore(epoch.finalized())) {
            return new Validation.Invalid(
                    BlockDefect.WRONG_PARENT,
                    "its parent view " + parentView + " is below the finalized view " + epoch.finalized());
        }
        Optional<View> missing = epoch.missingCertificate(parentView, view);
        if (missing.isPresent()) {
            return new Validation.NeedsCertificate(missing.get());
        }
        BlockId certified = epoch.certifiedBlock(parentView).orElseThrow();
        if (config.isAboveHalt(block.height())) {
            return new Validation.Abstain();
        }
        if (certified.equals(block.id())) {
            return validateReproposal(epoch, block);
        }
        if (!certified.equals(block.header().parent())) {
            return new Validation.Invalid(
                    BlockDefect.WRONG_PARENT, "its parent is not the block of view " + parentView);
        }
        return validateNewBlock(epoch, proposal, now);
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
            return new Validation.NeedsBlock(header.parent());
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
            return new Validation.NeedsBlock(block.id());
        }
        if (tree.lacksFinalization(block.id())) {
            return new Validation.Abstain();
        }
        BlockTree.Result result = tree.execute(block.id(), new BlockRules(config, epoch));
        if (result instanceof BlockTree.Result.Missing missing) {
            return new Validation.NeedsBlock(missing.block());
        }
        if (result instanceof BlockTree.Result.Invalid invalid) {
            return new Validation.Invalid(invalid.rejection());
        }
        return new Validation.Valid();
    }
}
