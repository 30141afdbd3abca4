package io.quorate.protocol.consensus;

import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.Proposal;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.util.List;
import java.util.Optional;

/**
 * Makes proposals of blocks and their leaders' votes, which may arrive separately. Refuses a proposal whose header alone
 * is invalid.
 */
final class ProposalAssembler {
    private final BlockTree tree;
    private final Effects effects;
    private final EquivocationDetector equivocations;

    ProposalAssembler(BlockTree tree, Effects effects, EquivocationDetector equivocations) {
        this.tree = tree;
        this.effects = effects;
        this.equivocations = equivocations;
    }

    /**
     * Treats a block and its leader's vote as the proposal of a view, even if the two were received separately.
     *
     * @return whether the view has a new proposal
     */
    boolean adopt(EpochState epoch, ViewState state) {
        ValidatorIndex leader = epoch.leader(state.view());
        List<Subject> subjects = state.tally().subjectsOf(leader, VoteKind.NOTARIZE);
        // If the leader equivocated, only the first of its proposals counts; it was handled when it arrived.
        if (state.hasProposal() || subjects.size() != 1) {
            return false;
        }
        Subject subject = subjects.get(0);
        Vote vote = state.tally().voteOf(leader, subject).orElseThrow();
        tree.checked(subject.block()).ifPresent(block -> equivocations.onProposal(epoch, state, vote, block));
        Optional<Block> held =
                tree.get(subject.block()).filter(block -> block.header().epoch().equals(epoch.epoch()));
        held.ifPresent(block -> {
            Proposal proposal = new Proposal(block, vote);
            state.recordProposal(proposal);
            if (state.view().isBefore(epoch.current())) {
                state.forgetProposal();
            } else if (state.view().equals(epoch.current())) {
                tree.keep(block.id(), state.view(), BlockTree.Reason.PROPOSED);
            }
            effects.seen(proposal, epoch.leader(state.view().next()));
        });
        return held.isPresent();
    }

    /**
     * Refuses the proposals of a block whose header is over the limits, in the views in which its leader voted for it.
     */
    void rejectIfProposed(EpochState epoch, ViewState state, CheckedBlock checked) {
        ValidatorIndex leader = epoch.leader(state.view());
        for (Subject subject : state.tally().subjectsOf(leader, VoteKind.NOTARIZE)) {
            if (subject.block().equals(checked.block().id())
                    && checked.block().header().epoch().equals(epoch.epoch())) {
                Vote vote = state.tally().voteOf(leader, subject).orElseThrow();
                equivocations.onProposal(epoch, state, vote, checked);
                rejectOverLimits(state, new Proposal(checked.block(), vote));
            }
        }
    }

    /** Marks a view's proposal as invalid because of its header alone. */
    void rejectOverLimits(ViewState state, Proposal proposal) {
        if (!state.invalid() && !state.proposalSeen()) {
            state.recordInvalid();
            effects.invalid(proposal, new Rejection(BlockDefect.OVER_LIMITS, "its header is over the limits"));
        }
    }
}
