package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.Optional;

/** Counts verified votes, records the certificates that they form or that arrive, and gives each new one to {@link Simplex}. */
final class VoteCounter {
    private final Context context;
    private final Simplex simplex;
    private final Proposer proposer;
    private final StandardHeuristics heuristics;
    private final EquivocationDetector equivocations;
    private final ProposalAssembler proposals;

    VoteCounter(
            Context context,
            Simplex simplex,
            Proposer proposer,
            StandardHeuristics heuristics,
            EquivocationDetector equivocations,
            ProposalAssembler proposals) {
        this.context = context;
        this.simplex = simplex;
        this.proposer = proposer;
        this.heuristics = heuristics;
        this.equivocations = equivocations;
        this.proposals = proposals;
    }

    /** Adds a vote to the tally of its view, and records the certificate if it completes a quorum. Returns whether it was new. */
    boolean count(Vote vote) {
        EpochState epoch = context.epoch();
        VoteSubject subject = vote.subject();
        proposer.voted(vote);
        if (!context.isInCurrentEpoch(subject.round()) || !epoch.admits(subject.view())) {
            return false;
        }
        ViewState state = epoch.view(subject.view());
        Optional<Evidence> found = state.tally().evidence(vote);
        VoteTally.Outcome outcome = state.tally().add(vote);
        heuristics.activity().recordVerifiedVote(vote.validator(), subject.view());
        if (outcome instanceof VoteTally.Outcome.Duplicate || outcome instanceof VoteTally.Outcome.OverLimit) {
            return false;
        }
        equivocations.onCounted(epoch, state, vote, found);
        context.ports().observer().counted(vote);
        heuristics.onCounted(vote);
        proposals.adopt(epoch, state);
        if (outcome instanceof VoteTally.Outcome.Certified certified) {
            equivocations.onCertified(epoch, state, certified.certificate());
            record(certified.certificate());
        }
        return true;
    }

    /** Records a certificate that was formed here or received. Returns whether it was new and of use. */
    boolean record(Certificate certificate) {
        EpochState epoch = context.epoch();
        View view = certificate.view();
        if (!certificate.round().epoch().equals(epoch.epoch())) {
            return false;
        }
        boolean notarizesFinalView = certificate.kind() == VoteKind.NOTARIZE && view.equals(epoch.finalized());
        if (!view.isAfter(epoch.finalized()) && !notarizesFinalView) {
            return false;
        }
        ViewState state = epoch.view(view);
        if (state.certificate(certificate.kind()).isPresent()) {
            return false;
        }
        state.recordCertificate(certificate);
        if (certificate.kind() != VoteKind.NULLIFY) {
            context.tree().keep(certificate.subject().block(), view, BlockTree.Reason.CERTIFIED);
        }
        heuristics.activity().recordActivity(certificate.signers(), view);
        proposer.certified(certificate, state);
        if (context.isStarted()) {
            context.ports().effects().storeCertificate(certificate);
        }
        switch (certificate.kind()) {
            case NOTARIZE -> simplex.onNotarization(state, certificate);
            case NULLIFY -> simplex.onNullification(state, certificate);
            case FINALIZE -> simplex.onFinalization(state, certificate);
        }
        return true;
    }
}
