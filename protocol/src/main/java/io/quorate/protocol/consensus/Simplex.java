package io.quorate.protocol.consensus;

import static io.quorate.protocol.types.VoteKind.FINALIZE;
import static io.quorate.protocol.types.VoteKind.NOTARIZE;
import static io.quorate.protocol.types.VoteKind.NULLIFY;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.util.Optional;

/**
 * The rules of Simplex, in the order of consensus.md, A view. Safety rests on the conditions here. They are the first of two
 * defences: whatever they allow, {@code SafetyRules} still refuses to sign a vote that would contradict an earlier one.
 * <p>The heuristics that delay a proposal or give up a view early are behind {@link Heuristics}. They cannot cause a vote that these rules
 * forbid. Three things are defined elsewhere: {@link LeaderSchedule} says who leads a view, {@link VotingPower#isQuorumOf} what a quorum is, and
 * {@link VoteTally} forms a <i>certificate</i> from the votes of a quorum.
 */
final class Simplex {
    /** Starts the timer and reports what the rules do. */
    interface Listener {
        /** Called while the view that is left is still the current one. */
        void beforeEntering(View view);

        void entered();

        /** Called before this validator votes to nullify a view. */
        void gaveUp(ViewState state);

        void nullified(ViewState state);
    }

    private final Context context;
    private final Heuristics heuristics;
    private final Proposer proposer;
    private final ProposalValidator validator;
    private final OwnVotes ownVotes;
    private final Finalizer finalizer;
    private final Listener listener;

    Simplex(
            Context context,
            Heuristics heuristics,
            Proposer proposer,
            ProposalValidator validator,
            OwnVotes ownVotes,
            Finalizer finalizer,
            Listener listener) {
        this.context = context;
        this.heuristics = heuristics;
        this.proposer = proposer;
        this.validator = validator;
        this.ownVotes = ownVotes;
        this.finalizer = finalizer;
        this.listener = listener;
    }

    // ---- consensus.md, Enter

    /** Enters a view with a certificate of the one before it, and never goes back. {@link Pacemaker#beginView} then arms the timer. */
    void enter(View view, Optional<Certificate> entry) {
        if (view.isAfter(context.epoch().current())) {
            listener.beforeEntering(view);
            context.epoch().enter(view, entry);
            listener.entered();
        }
    }

    // ---- consensus.md, Propose

    /** The leader proposes one block, on the block of the highest view that is not nullified. Returns whether it has. */
    boolean tryPropose() {
        EpochState epoch = context.epoch();
        ViewState state = context.view();
        if (!epoch.leads(state.view())
                || !state.canSend(NOTARIZE)
                || state.sent(NULLIFY)
                || ownVotes.isUncertain(state)) {
            return false;
        }
        View parentView = state.view().plus(-1);
        // Only a nullification proves that a view can never become final, and so may be passed over. Such a view may be
        // notarized too, but an attacker can show that to the leader alone, and at the worst moment.
        while (epoch.isNullified(parentView) && parentView.isAfter(epoch.finalized())) {
            parentView = parentView.plus(-1);
        }
        Optional<Block> block = epoch.certifiedBlock(parentView).flatMap(proposer::blockOn);
        return block.isPresent() && ownVotes.propose(state, block.get(), parentView);
    }

    // ---- consensus.md, Notarize

    /** A validator votes for the leader's {@linkplain ProposalAssembler#adopt first proposal}, if that extends the chain and is valid. */
    boolean tryNotarize() {
        ViewState state = context.view();
        if (state.proposal().isEmpty() || !mayNotarize(state)) {
            return false;
        }
        BlockProposal proposal = state.proposal().get();
        return extendsNotarizedChain(state, proposal)
                && validator.isValid(state, proposal)
                && ownVotes.cast(state, proposal.vote().subject());
    }

    /** It votes for at most one block in a view, and for none after it has given up the view. */
    private boolean mayNotarize(ViewState state) {
        return context.isValidator() && !state.invalid() && state.canSend(NOTARIZE) && !state.sent(NULLIFY);
    }

    /**
     * The parent must be notarized, and each view between the parent's and this one must be nullified. A view that may have
     * become final has no nullification, so no proposal can bypass a final block.
     */
    private boolean extendsNotarizedChain(ViewState state, BlockProposal proposal) {
        EpochState epoch = context.epoch();
        View parentView = proposal.vote().subject().parentView();
        if (parentView.isBefore(epoch.finalized())) {
            validator.rejectParent(
                    state,
                    proposal,
                    "its parent view " + parentView + " is below the finalized view " + epoch.finalized());
            return false;
        }
        if (epoch.missingCertificate(parentView, state.view()).isPresent()) {
            return false;
        }
        if (validator.abstainsFrom(proposal.block())) {
            // A replica that stops at a halt height must not call a later proposal invalid.
            return false;
        }
        BlockId notarized = epoch.certifiedBlock(parentView).orElseThrow();
        if (!notarized.equals(proposal.block().header().parent()) && !epoch.isProposedAgain(proposal)) {
            validator.rejectParent(state, proposal, "its parent is not the block of view " + parentView);
            return false;
        }
        return true;
    }

    // ---- consensus.md, Notarization

    /** A validator that has not given up a notarized view votes to finalize it, and enters the next view. */
    void onNotarization(ViewState state, Certificate notarization) {
        tryFinalize(state);
        enter(state.view().next(), Optional.of(notarization));
    }

    /**
     * Votes to finalize a view if it is notarized. The certificate shows that a quorum has validated and stored the block, so this
     * validator need not have voted for it, or even hold it.
     */
    void tryFinalize(ViewState state) {
        Optional<Certificate> notarization = state.certificate(NOTARIZE);
        if (notarization.isPresent() && mayFinalize(state)) {
            ownVotes.cast(state, notarization.get().subject().as(FINALIZE));
        }
    }

    /** The first condition is the paper's "its timer has not fired". The last three exclude old views, and a validator that is starting. */
    private boolean mayFinalize(ViewState state) {
        return !state.sent(NULLIFY)
                && state.canSend(FINALIZE)
                && !state.leaderEquivocated()
                && state.view().isAfter(context.epoch().closed())
                && ownVotes.mayVote()
                && !ownVotes.isUncertain(state);
    }

    // ---- consensus.md, Nullify

    /**
     * A validator gives up its view when the time is over, unless it has voted to finalize it. That is why no view can be both
     * finalized and nullified. Returns whether it has voted.
     */
    boolean tryNullify() {
        ViewState state = context.view();
        if (!context.isValidator() || !state.canSend(NULLIFY) || state.sent(FINALIZE)) {
            return false;
        }
        Optional<NullifyReason> early = state.reasonWhyLost()
                .filter(lost -> heuristics.givesUpLostView())
                .or(() -> Optional.of(NullifyReason.LEADER_INACTIVE).filter(silent -> heuristics.skipsLeader(state)));
        if (!state.timedOut() && early.isEmpty()) {
            return false;
        }
        // The reason is recorded first, because this vote may complete the nullification that reports it.
        state.recordNullifyReason(early.orElseGet(state::reasonForTimeout));
        listener.gaveUp(state);
        return ownVotes.cast(state, VoteSubject.nullify(context.epoch().round()));
    }

    // ---- consensus.md, Nullification

    /** A nullification, which is the paper's notarized dummy block, only lets everybody enter the next view. */
    void onNullification(ViewState state, Certificate nullification) {
        listener.nullified(state);
        enter(state.view().next(), Optional.of(nullification));
    }

    // ---- consensus.md, Finalization

    /** The block and all its ancestors are final. They are committed as soon as they are here. */
    void onFinalization(ViewState state, Certificate finalization) {
        finalizer.add(finalization);
        enter(state.view().next(), Optional.of(finalization));
    }
}
