package io.quorate.protocol.consensus;

import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.Optional;

/**
 * Joins a block and its leader's notarize vote into the proposal of a view. They usually arrive together, but the vote
 * may be forwarded alone and the block fetched later. This class also rejects a proposal whose header alone is invalid.
 */
final class ProposalAssembler {
    private final BlockTree tree;
    private final ConsensusPorts ports;
    private final EquivocationDetector equivocations;

    ProposalAssembler(BlockTree tree, ConsensusPorts ports, EquivocationDetector equivocations) {
        this.tree = tree;
        this.ports = ports;
        this.equivocations = equivocations;
    }

    /** Adds a block to the tree. It becomes the proposal of each view whose leader has voted for it. */
    void addBlock(EpochState epoch, CheckedBlock checked) {
        if (checked.isOverLimits()) {
            // The body of such a block was not verified, so it is not kept. The header is enough to reject the proposal
            // once the leader's vote for it is here.
            epoch.open().forEach(state -> rejectIfProposed(epoch, state, checked));
        } else if (tree.add(checked)) {
            epoch.open().forEach(state -> adopt(epoch, state));
        }
    }

    /** Treats a block and its leader's vote as the proposal of a view, even if the two were received separately. */
    void adopt(EpochState epoch, ViewState state) {
        ValidatorIndex leader = epoch.leader(state.view());
        List<VoteSubject> subjects = state.tally().subjectsOf(leader, VoteKind.NOTARIZE);
        // Only the leader's first proposal counts. If two of its votes have arrived before either block, none does.
        if (state.hasProposal() || subjects.size() != 1) {
            return;
        }
        VoteSubject subject = subjects.getFirst();
        Vote vote = state.tally().voteOf(leader, subject).orElseThrow();
        tree.checked(subject.block()).ifPresent(block -> equivocations.onProposal(epoch, state, vote, block));
        Optional<Block> held =
                tree.get(subject.block()).filter(block -> block.header().epoch().equals(epoch.epoch()));
        held.ifPresent(block -> {
            BlockProposal proposal = new BlockProposal(block, vote);
            state.recordProposal(proposal);
            if (state.view().isBefore(epoch.current())) {
                state.forgetProposal();
            } else if (state.view().equals(epoch.current())) {
                tree.keep(block.id(), state.view(), BlockTree.Reason.PROPOSED);
            }
            ports.effects().keepProposal(proposal);
            ports.observer().proposed(proposal.round(), leader, block);
        });
    }

    /** Rejects the proposal of a view if its leader has voted for this block, whose header is over the limits. */
    private void rejectIfProposed(EpochState epoch, ViewState state, CheckedBlock checked) {
        ValidatorIndex leader = epoch.leader(state.view());
        for (VoteSubject subject : state.tally().subjectsOf(leader, VoteKind.NOTARIZE)) {
            if (subject.block().equals(checked.block().id())
                    && checked.block().header().epoch().equals(epoch.epoch())) {
                Vote vote = state.tally().voteOf(leader, subject).orElseThrow();
                equivocations.onProposal(epoch, state, vote, checked);
                rejectOverLimits(state, new BlockProposal(checked.block(), vote));
            }
        }
    }

    /** Marks a view's proposal as invalid because of its header alone. */
    void rejectOverLimits(ViewState state, BlockProposal proposal) {
        if (!state.invalid() && !state.proposalSeen()) {
            state.recordInvalid();
            ports.observer()
                    .invalid(
                            proposal.round(),
                            proposal.vote().validator(),
                            proposal.block(),
                            new Rejection(BlockDefect.OVER_LIMITS, "its header is over the limits"));
        }
    }
}
