package io.quorate.protocol.consensus;

import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Finds votes and certificates that contradict each other, and reports them as evidence. It covers the views of the
 * current epoch down to one window below finality, and those of the previous epoch. See consensus.md, Evidence.
 *
 * <p>An equivocating validator sends its two votes to different peers, so the second often arrives late or inside a
 * certificate. This class therefore also looks at late votes and at the signatures in certificates. They enter the
 * tally of their view, so that later votes are compared with them. They affect voting in only one way: a replica does
 * not vote to finalize a view whose leader has equivocated.
 */
final class EquivocationDetector {
    /** The maximum number of contradicting votes that are sent in answer to one status. */
    private static final int MAX_VOTES_PER_RESPONSE = 8;

    private final Effects effects;
    private Optional<EpochState> ended = Optional.empty();
    /** Whether evidence of a view that was not entered yet waits to be reported. */
    private boolean hasDeferred;
    /**
     * The position in the minority votes at which the next status continues, if the minority votes do not fit into one
     * status.
     */
    private int minorityVotesOffset;

    EquivocationDetector(Effects effects) {
        this.effects = effects;
    }

    /** Keeps the state of an epoch that has ended, so that its votes are still compared. */
    void ended(EpochState epoch) {
        ended = Optional.of(epoch);
    }

    /**
     * Returns whether a view was not entered yet, so that its evidence must wait. Views of an ended epoch are never in
     * the future.
     */
    private boolean isFuture(EpochState epoch, ViewState state) {
        boolean over = ended.filter(last -> last.epoch().equals(epoch.epoch())).isPresent();
        return !over && state.view().isAfter(epoch.current());
    }

    /** Returns the epoch state that a vote or certificate is compared with, if its view is still kept. */
    private Optional<EpochState> epochOf(EpochState current, VoteSubject subject) {
        Optional<EpochState> of = subject.round().epoch().equals(current.epoch())
                ? Optional.of(current)
                : ended.filter(epoch -> epoch.epoch().equals(subject.round().epoch()));
        return of.filter(epoch -> epoch.keeps(subject.view()));
    }

    /**
     * Reports what a new vote proves. The argument {@code found} is the evidence that the tally gave before the vote
     * was added. An unverified vote that contradicts the new one is verified now.
     */
    void onCounted(EpochState epoch, ViewState state, Vote vote, Optional<Evidence> found) {
        found.ifPresent(evidence -> report(epoch, state, evidence));
        state.takeContradicting(vote.validator(), vote.subject()).ifPresent(unchecked -> {
            if (unchecked.check().get() instanceof VerificationResult.Accepted<Vote>) {
                state.tally().add(unchecked.vote());
                Evidence.of(unchecked.vote(), vote).ifPresent(evidence -> report(epoch, state, evidence));
            }
        });
    }

    /**
     * Compares a verified vote of the previous epoch with the held ones. Votes of the current epoch are counted
     * instead.
     */
    void onVoteOfEndedEpoch(Vote vote) {
        ended.filter(epoch -> epoch.epoch().equals(vote.subject().round().epoch()))
                .filter(epoch -> epoch.admits(vote.subject().view()))
                .ifPresent(epoch -> compare(epoch, vote));
    }

    /** Compares a verified certificate with those held, and each of its signatures, as a vote, with the votes held. */
    void onCertificate(EpochState current, Certificate certificate) {
        epochOf(current, certificate.subject()).ifPresent(epoch -> {
            Set<ValidatorIndex> proven = new TreeSet<>();
            epoch.known(certificate.view())
                    .flatMap(state -> onCertified(epoch, state, certificate))
                    .ifPresent(evidence -> proven.addAll(evidence.accused()));
            // The votes in a certificate of a future view are compared, because the certificate moves this replica
            // there. Those of views below the window are not, because no further votes of such views are accepted.
            if (epoch.admits(certificate.view()) || certificate.view().isAfter(epoch.current())) {
                for (Vote vote : certificate.votes()) {
                    if (proven.contains(vote.validator())) {
                        // The evidence of collusion covers this vote already.
                        epoch.view(certificate.view()).tally().add(vote);
                    } else {
                        compare(epoch, vote);
                    }
                }
            }
        });
    }

    /**
     * Compares a new certificate with the held ones. If two contradict each other, it reports and returns the evidence.
     */
    Optional<Evidence> onCertified(EpochState epoch, ViewState state, Certificate certificate) {
        // validators.md, Faults: everybody who signed two contradicting certificates is guilty of collusion.
        for (VoteKind kind : VoteKind.values()) {
            Optional<Evidence> proven = state.certificate(kind).flatMap(held -> Evidence.of(held, certificate));
            if (proven.isPresent()) {
                report(epoch, state, proven.get());
                return proven;
            }
        }
        return Optional.empty();
    }

    private void compare(EpochState epoch, Vote vote) {
        ViewState state = epoch.view(vote.subject().view());
        Optional<Evidence> found = state.tally().evidence(vote);
        VoteTally.Outcome outcome = state.tally().add(vote);
        if (!(outcome instanceof VoteTally.Outcome.Duplicate) && !(outcome instanceof VoteTally.Outcome.OverLimit)) {
            onCounted(epoch, state, vote, found);
        }
        if (outcome instanceof VoteTally.Outcome.Certified certified) {
            onCertified(epoch, state, certified.certificate());
        }
    }

    /** Returns whether an unverified vote is new and contradicts a held one, so that it has to be verified. */
    boolean contradicts(EpochState current, Vote vote) {
        // Only a vote that the tally would keep is verified. Any other would be verified each time that it is sent, and
        // on the replica's thread.
        return epochOf(current, vote.subject())
                .filter(epoch -> epoch.admits(vote.subject().view()))
                .flatMap(epoch -> epoch.known(vote.subject().view()))
                .map(ViewState::tally)
                .filter(tally -> tally.hasRoomFor(vote))
                .filter(tally -> tally.voteOf(vote.validator(), vote.subject()).isEmpty())
                .flatMap(tally -> tally.evidence(vote))
                .isPresent();
    }

    /** Returns the votes in an unverified certificate that have to be verified, since they contradict held ones. */
    List<Vote> contradicting(EpochState current, Certificate certificate) {
        boolean any = tally(current, certificate.subject())
                .filter(tally -> tally.contradicting(certificate.subject()).count() > 0)
                .isPresent();
        return any
                ? certificate.votes().stream()
                        .filter(vote -> contradicts(current, vote))
                        .toList()
                : List.of();
    }

    private Optional<VoteTally> tally(EpochState current, VoteSubject subject) {
        return epochOf(current, subject)
                .flatMap(epoch -> epoch.known(subject.view()))
                .map(ViewState::tally);
    }

    /**
     * Returns the minority votes: the votes of past views for subjects that got no quorum. If there are too many for
     * one status, each call returns the next part.
     */
    List<VoteHoldings> minorityVotes(EpochState current) {
        List<VoteHoldings> minorityVotes = new ArrayList<>();
        // Votes of the previous epoch are expected only in the first views of this one.
        ended.filter(epoch -> current.current().number() <= ConsensusConfig.WINDOW)
                .ifPresent(epoch -> addMinorityVotes(epoch, minorityVotes));
        addMinorityVotes(current, minorityVotes);
        if (minorityVotes.size() <= Status.MAX_MINORITY_SUBJECTS) {
            return minorityVotes;
        }
        // The list is rotated, so that a validator that casts many odd votes cannot hide those of others.
        Collections.rotate(minorityVotes, -(minorityVotesOffset % minorityVotes.size()));
        minorityVotesOffset = (minorityVotesOffset + Status.MAX_MINORITY_SUBJECTS) % minorityVotes.size();
        return minorityVotes.subList(0, Status.MAX_MINORITY_SUBJECTS);
    }

    private static void addMinorityVotes(EpochState epoch, List<VoteHoldings> minorityVotes) {
        epoch.pastViews().forEach(state -> minorityVotes.addAll(state.tally().minorityVotes()));
    }

    /** Returns a few held votes that contradict those a peer reports. The peer holds the other half of each proof. */
    List<Vote> conflictingVotes(EpochState current, List<VoteHoldings> minorityVotes) {
        List<Vote> votes = new ArrayList<>();
        for (VoteHoldings reported : minorityVotes) {
            VoteSubject subject = reported.subject();
            Optional<EpochState> epoch = epochOf(current, subject);
            if (epoch.isEmpty() || epoch.get().known(subject.view()).isEmpty()) {
                continue;
            }
            Signers voters = reported.voters();
            if (voters.setSize() != epoch.get().set().size()) {
                continue; // anybody can name a thousand voters
            }
            for (int i = voters.nextAfter(-1); i >= 0; i = voters.nextAfter(i)) {
                conflictingVotes(epoch.get(), new ValidatorIndex(i), subject).ifPresent(votes::add);
                if (votes.size() == MAX_VOTES_PER_RESPONSE) {
                    return votes;
                }
            }
        }
        return votes;
    }

    private Optional<Vote> conflictingVotes(EpochState epoch, ValidatorIndex validator, VoteSubject subject) {
        ViewState state = epoch.view(subject.view());
        state.takeContradicting(validator, subject).ifPresent(unchecked -> {
            if (unchecked.check().get() instanceof VerificationResult.Accepted<Vote>) {
                compare(epoch, unchecked.vote());
            }
        });
        return state.tally().conflictingVote(validator, subject);
    }

    /** Keeps an unverified vote that came from its author, for comparison with later votes. */
    void remember(EpochState current, Vote vote, Supplier<VerificationResult<Vote>> check) {
        epochOf(current, vote.subject())
                .filter(epoch -> epoch.set().contains(vote.validator()))
                .flatMap(epoch -> epoch.known(vote.subject().view()))
                .ifPresent(state -> state.remember(new ViewState.Unchecked(vote, check)));
    }

    /** Reports the deferred evidence of all views up to the one that was just entered. */
    void onEntered(EpochState epoch) {
        if (!hasDeferred) {
            return;
        }
        hasDeferred = false;
        ended.ifPresent(this::reportDeferred);
        reportDeferred(epoch);
    }

    private void defer(ViewState state) {
        state.deferEvidence();
        hasDeferred = true;
    }

    private void reportDeferred(EpochState epoch) {
        for (ViewState state : List.copyOf(epoch.undecided())) {
            if (isFuture(epoch, state)) {
                hasDeferred |= state.hasDeferredEvidence();
            } else if (state.takeDeferredEvidence()) {
                state.tally().evidence().forEach(effects::reportEvidence);
                state.takeLeaderEvidence().ifPresent(effects::reportEvidence);
            }
        }
    }

    /** Reports the leader if the block that it has voted for has a flaw that can be proven to others. */
    void onProposal(EpochState epoch, ViewState state, Vote vote, CheckedBlock block) {
        block.evidenceFor(vote).filter(evidence -> state.markLeaderGuilty()).ifPresent(evidence -> {
            if (isFuture(epoch, state)) {
                // A proposal is received only once, so the evidence against a leader that proposes early is kept until
                // its view begins.
                state.keepLeaderEvidence(evidence);
                defer(state);
            } else {
                effects.reportEvidence(evidence);
            }
        });
    }

    private void report(EpochState epoch, ViewState state, Evidence evidence) {
        // A notarize vote contradicts only another notarize vote, so the first vote shows whether these are two
        // proposals. In a closed view that no longer matters, and the schedule may have forgotten its leader.
        if (state.view().isAfter(epoch.closed())
                && evidence.misbehaviour() != Misbehaviour.INVALID_PROPOSAL
                && evidence.votes().getFirst().subject().kind() == VoteKind.NOTARIZE
                && evidence.accused().contains(epoch.leader(state.view()))) {
            state.recordLeaderEquivocated();
        }
        if (isFuture(epoch, state)) {
            // validators.md: evidence of a future round is never pooled, so it waits until this replica enters that
            // view.
            defer(state);
        } else {
            effects.reportEvidence(evidence);
        }
    }
}
