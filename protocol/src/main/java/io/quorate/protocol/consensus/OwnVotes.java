package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Casts the votes that {@link Simplex} has decided on, and records them in their views. */
final class OwnVotes {
    private final Context context;
    private final Consumer<Vote> counter;
    private boolean isStopped;

    /** The last round in which an earlier process may have cast votes that this process does not know about. */
    private Round uncertainUpTo = Round.GENESIS;

    /** @param counter counts each vote like those of other validators, once it is signed */
    OwnVotes(Context context, Consumer<Vote> counter) {
        this.context = context;
        this.counter = counter;
    }

    void stop() {
        isStopped = true;
    }

    void resume(Round uncertain) {
        isStopped = false;
        uncertainUpTo = uncertain;
    }

    /** Returns whether this replica votes at present, if it is a validator. */
    boolean mayVote() {
        return context.isActive() && !isStopped;
    }

    /**
     * consensus.md, Before the first vote of a process: in such a view a lost journal may have held a proposal or a nullify vote,
     * which a new proposal or a finalize vote would contradict.
     */
    boolean isUncertain(ViewState state) {
        return !context.epoch().round(state.view()).isAfter(uncertainUpTo);
    }

    /** Casts a vote. Returns false if this replica is no validator, or the safety rules have refused. */
    boolean cast(ViewState state, VoteSubject subject) {
        return context.isValidator()
                && sign(state, subject, () -> context.ports().effects().cast(subject, own -> onSigned(state, own)));
    }

    /** Casts the leader's vote for its own block, and sends the two as a proposal. */
    boolean propose(ViewState state, Block block, View parentView) {
        EpochState epoch = context.epoch();
        VoteSubject subject = VoteSubject.notarize(epoch.round(), parentView, block.id());
        Consumer<Vote> signed = own -> {
            if (state.view().equals(context.epoch().current())) {
                state.recordProposal(new BlockProposal(block, own));
            }
            onSigned(state, own);
        };
        return sign(state, subject, () -> context.ports().effects().propose(block, subject, epoch.entry(), signed));
    }

    private boolean sign(ViewState state, VoteSubject subject, BooleanSupplier effect) {
        CoreInvariant.VOTES_ONLY_WHEN_ALLOWED.require(context.isStarted() && !isStopped, subject);
        requireConsistent(context.epoch(), state, subject);
        if (subject.kind() == VoteKind.NOTARIZE) {
            // consensus.md, Notarize: the block is journaled before the vote, so that every notarized block survives on
            // the disks of a quorum.
            context.tree().journal(subject.block());
        }
        // consensus.md, Signers: a remote signer may sign although its answer never arrives, so a vote counts as cast
        // from the moment it is requested.
        state.recordRequested(subject.kind());
        boolean isAllowed = effect.getAsBoolean();
        if (!isAllowed) {
            state.recordRefused(subject.kind());
        } else if (subject.kind() == VoteKind.NOTARIZE && !state.own().containsKey(VoteKind.NOTARIZE)) {
            // A remote signer has not answered yet. The block must not be evicted before it does.
            context.tree().keep(subject.block(), state.view(), BlockTree.Reason.PROPOSED);
        }
        return isAllowed;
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

    private void onSigned(ViewState state, Vote vote) {
        if (state.view().isAfter(context.epoch().finalized())) {
            record(state, vote);
        }
        counter.accept(vote);
    }

    /** Records a vote of the current epoch that the journal holds. */
    void restore(Vote vote) {
        record(context.epoch().view(vote.subject().view()), vote);
    }

    private void record(ViewState state, Vote vote) {
        state.recordOwn(vote);
        if (vote.subject().kind() == VoteKind.NOTARIZE) {
            context.tree().keep(vote.subject().block(), state.view(), BlockTree.Reason.PROPOSED);
        }
    }

    /** Records and counts votes of this replica's key that an earlier process or another node has cast. */
    void adopt(List<Vote> votes) {
        List<Vote> current = votes.stream()
                .filter(vote -> context.isInCurrentEpoch(vote.subject().round()))
                .toList();
        // Counting a vote can make this replica vote, so all are recorded before the first is counted.
        for (Vote vote : current) {
            ViewState state = context.epoch().view(vote.subject().view());
            if (!state.own().containsKey(vote.subject().kind())) {
                state.recordOwn(vote);
            }
        }
        current.forEach(counter);
    }

    /** consensus.md, Propose: a leader that restarts in its own view must not build a second block, so it sends the same again. */
    void proposeAgain() {
        ViewState state = context.view();
        Vote own = state.own().get(VoteKind.NOTARIZE);
        if (own != null && context.epoch().leads(state.view())) {
            context.tree().get(own.subject().block()).ifPresent(block -> {
                BlockProposal proposal = new BlockProposal(block, own);
                state.recordProposal(proposal);
                context.ports().effects().resend(proposal, context.epoch().entry());
            });
        }
    }
}
