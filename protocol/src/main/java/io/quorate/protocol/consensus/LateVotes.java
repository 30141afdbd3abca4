package io.quorate.protocol.consensus;

import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.function.Supplier;

/**
 * Judges <i>late</i> votes, which arrive when their subject has a certificate already, and the votes in further copies of a
 * certificate. They decide nothing, so they are verified only if they may be evidence, a heartbeat, or part of an epoch proof. Only the
 * replica's thread may use this class.
 */
public final class LateVotes {
    private final Context context;
    private final EquivocationDetector equivocations;
    private final EpochProofs proofs;
    private final StandardHeuristics heuristics;
    private final Proposer proposer;

    LateVotes(
            Context context,
            EquivocationDetector equivocations,
            EpochProofs proofs,
            StandardHeuristics heuristics,
            Proposer proposer) {
        this.context = context;
        this.equivocations = equivocations;
        this.proofs = proofs;
        this.heuristics = heuristics;
        this.proposer = proposer;
    }

    /** Returns whether a late vote contradicts a held one. It must then be verified, because it may prove an offence. */
    public boolean contradicts(Vote vote) {
        return equivocations.contradicts(context.epoch(), vote);
    }

    /**
     * Keeps a late vote unverified. It must have come from its author's node, so that nobody else can take its place with a forgery.
     *
     * @param check verifies the vote, should it be needed later
     */
    public void keep(Vote vote, Supplier<VerificationResult<Vote>> check) {
        equivocations.remember(context.epoch(), vote, check);
    }

    /** Returns whether a late vote is due as a heartbeat of its author, or wanted for the proof of its epoch. */
    public boolean isWorthRelaying(Vote vote) {
        VoteSubject subject = vote.subject();
        boolean isHeartbeat = context.isInCurrentEpoch(subject.round())
                && context.epoch().admits(subject.view())
                && heuristics.activity().isHeartbeatDue(vote.validator(), subject.view());
        return isHeartbeat || context.ports().filter().decide(Heuristic.EPOCH_PROOFS, proofs.isWorthRelaying(vote));
    }

    /** Records that the author of a late vote is alive, because its own node has sent it. */
    public void onHeartbeat(Vote vote) {
        proposer.voted(vote);
        if (context.isInCurrentEpoch(vote.subject().round())) {
            heuristics
                    .activity()
                    .recordActivity(vote.validator(), vote.subject().view());
        }
    }

    /** Returns the votes in a further copy of a certificate that contradict held votes. That copy may have other signers. */
    public List<Vote> contradicting(Certificate certificate) {
        return equivocations.contradicting(context.epoch(), certificate);
    }

    /** Returns the votes in a further copy of a certificate that would improve the proof of its epoch. */
    public List<Vote> missingFromProof(Certificate certificate) {
        return proofs.missingVotes(certificate);
    }

    /**
     * Returns the minority votes: the held votes of past views for subjects that got no quorum. The status lists them, so that a peer
     * which holds a contradicting vote can complete the evidence.
     */
    public List<VoteHoldings> minorityVotes() {
        return equivocations.minorityVotes(context.epoch());
    }

    /** Returns a few held votes that contradict those that a peer reports. */
    public List<Vote> conflictingVotes(List<VoteHoldings> minorityVotes) {
        return equivocations.conflictingVotes(context.epoch(), minorityVotes);
    }
}
