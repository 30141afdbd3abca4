package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.ViewHoldings;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The state of one view: its votes, certificates, proposal, timeouts, and evidence against its leader. */
final class ViewState {
    private final View view;
    private final ValidatorSet set;
    private final VoteTally tally;
    private final Map<VoteKind, Vote> own = new EnumMap<>(VoteKind.class);
    private final Map<VoteKind, Certificate> certificates = new EnumMap<>(VoteKind.class);
    private final Set<VoteKind> requested = EnumSet.noneOf(VoteKind.class);
    private final Set<VoteKind> refused = EnumSet.noneOf(VoteKind.class);
    private Optional<BlockProposal> proposal = Optional.empty();
    private boolean proposed;
    private final Map<ValidatorIndex, Map<VoteKind, Unchecked>> unchecked = new TreeMap<>();
    private boolean leaderEquivocated;
    private boolean leaderGuilty;
    private boolean evidenceDeferred;
    private Optional<Evidence> leaderEvidence = Optional.empty();
    private boolean invalid;
    private boolean isAheadOfClock;
    private boolean isPastHalfTime;
    private boolean timedOut;
    private int expiredTimers;
    private NullifyReason nullifyReason = NullifyReason.OTHER_VALIDATORS;

    ViewState(View view, ValidatorSet set) {
        this.view = view;
        this.set = set;
        this.tally = new VoteTally(set);
    }

    View view() {
        return view;
    }

    VoteTally tally() {
        return tally;
    }

    /**
     * Returns whether this replica has cast a vote of this kind in this view. A vote that still waits for its signature
     * counts.
     */
    boolean sent(VoteKind kind) {
        return own.containsKey(kind) || requested.contains(kind);
    }

    /** Records that a vote of this kind is about to be signed. */
    void recordRequested(VoteKind kind) {
        requested.add(kind);
    }

    /**
     * Returns whether a vote of this kind may still be cast: none was cast, and the safety rules have rejected none.
     */
    boolean canSend(VoteKind kind) {
        return !sent(kind) && !refused.contains(kind);
    }

    /** Records that the safety rules have rejected a vote of this kind, so that it is not tried again. */
    void recordRefused(VoteKind kind) {
        requested.remove(kind);
        refused.add(kind);
    }

    /** Returns this replica's own votes in this view. */
    Map<VoteKind, Vote> own() {
        return own;
    }

    void recordOwn(Vote vote) {
        own.put(vote.subject().kind(), vote);
    }

    /** Returns the leader's first proposal, until the view is over. */
    Optional<BlockProposal> proposal() {
        return proposal;
    }

    /** Returns whether a proposal was recorded, even if it was forgotten since. */
    boolean hasProposal() {
        return proposed;
    }

    /** Returns whether a proposal was seen. After a restart, this replica's own notarize vote shows it. */
    boolean proposalSeen() {
        return proposed || sent(VoteKind.NOTARIZE);
    }

    void recordProposal(BlockProposal first) {
        proposal = Optional.of(first);
        proposed = true;
    }

    /** Frees the block of the proposal once the view is over. The votes are kept, because they may become evidence. */
    void forgetProposal() {
        proposal = Optional.empty();
    }

    Optional<Certificate> certificate(VoteKind kind) {
        return Optional.ofNullable(certificates.get(kind));
    }

    boolean isNullified() {
        return certificates.containsKey(VoteKind.NULLIFY);
    }

    /**
     * Returns whether the proposal is rejected: so many validators have voted to nullify, and not to notarize, that the
     * others are no quorum. They hold more than a third of the power, so one of them is honest. That one found the
     * proposal invalid or did not get it in time.
     */
    boolean isRejected() {
        Signers nullifiers = tally.voters(VoteKind.NULLIFY);
        Certificate nullification = certificates.get(VoteKind.NULLIFY);
        if (nullification != null) {
            nullifiers = nullifiers.with(nullification.signers());
        }
        if (nullifiers.count() == 0) {
            return false;
        }
        VotingPower against = set.powerOf(nullifiers.without(tally.voters(VoteKind.NOTARIZE)));
        return !new VotingPower(set.total().units() - against.units()).isQuorumOf(set.total());
    }

    /** Returns why this view will not become final with this replica's vote, if that is certain. */
    Optional<NullifyReason> reasonWhyLost() {
        if (invalid) {
            return Optional.of(NullifyReason.INVALID_PROPOSAL);
        }
        return sent(VoteKind.NOTARIZE) && isRejected()
                ? Optional.of(NullifyReason.PROPOSAL_REJECTED)
                : Optional.empty();
    }

    /** Returns the notarization, or else the finalization, if one is held. */
    Optional<Certificate> blockCertificate() {
        return certificate(certificates.containsKey(VoteKind.NOTARIZE) ? VoteKind.NOTARIZE : VoteKind.FINALIZE);
    }

    /** Keeps the first certificate of each kind. */
    void recordCertificate(Certificate certificate) {
        certificates.putIfAbsent(certificate.kind(), certificate);
    }

    boolean leaderEquivocated() {
        return leaderEquivocated;
    }

    void recordLeaderEquivocated() {
        leaderEquivocated = true;
    }

    /**
     * Records that the leader has signed an invalid proposal. Returns true only the first time, so that it is reported
     * once.
     */
    boolean markLeaderGuilty() {
        boolean first = !leaderGuilty;
        leaderGuilty = true;
        return first;
    }

    /** Records that evidence was found before this view was entered. It is reported when the view begins. */
    void deferEvidence() {
        evidenceDeferred = true;
    }

    boolean hasDeferredEvidence() {
        return evidenceDeferred;
    }

    /** Clears the mark of {@link #deferEvidence}. Returns whether it was set. */
    boolean takeDeferredEvidence() {
        boolean wasDeferred = evidenceDeferred;
        evidenceDeferred = false;
        return wasDeferred;
    }

    /** Keeps evidence of an invalid proposal until its view is entered. */
    void keepLeaderEvidence(Evidence evidence) {
        leaderEvidence = Optional.of(evidence);
    }

    /** Removes and returns the evidence of an invalid proposal. */
    Optional<Evidence> takeLeaderEvidence() {
        Optional<Evidence> recorded = leaderEvidence;
        leaderEvidence = Optional.empty();
        return recorded;
    }

    /**
     * A vote that came from its author and was not verified, because its subject had a certificate already. The
     * supplier verifies it.
     */
    record Unchecked(Vote vote, Supplier<VerificationResult<Vote>> check) {}

    /** Keeps one unverified vote for each validator and kind, for comparison with later votes. */
    void remember(Unchecked vote) {
        unchecked
                .computeIfAbsent(vote.vote().validator(), validator -> new EnumMap<>(VoteKind.class))
                .putIfAbsent(vote.vote().subject().kind(), vote);
    }

    /** Removes and returns an unverified vote of a validator that contradicts {@code subject}. */
    Optional<Unchecked> takeContradicting(ValidatorIndex validator, VoteSubject subject) {
        Map<VoteKind, Unchecked> ofValidator = unchecked.get(validator);
        if (ofValidator == null) {
            return Optional.empty();
        }
        Optional<Unchecked> found = ofValidator.values().stream()
                .filter(other -> other.vote().subject().contradicts(subject))
                .findFirst();
        found.ifPresent(other -> ofValidator.remove(other.vote().subject().kind()));
        return found;
    }

    /**
     * Returns all valid votes of a validator in this view, including those in certificates. Its unverified votes are
     * verified for this.
     */
    Collection<Vote> votesOf(ValidatorIndex validator) {
        Map<VoteSubject, Vote> votes = new TreeMap<>();
        for (VoteKind kind : VoteKind.values()) {
            certificate(kind)
                    .flatMap(held -> held.voteOf(validator))
                    .ifPresent(vote -> votes.put(vote.subject(), vote));
            for (VoteSubject subject : tally.subjectsOf(validator, kind)) {
                tally.voteOf(validator, subject).ifPresent(vote -> votes.put(subject, vote));
            }
        }
        for (Unchecked one :
                unchecked.getOrDefault(validator, Collections.emptyMap()).values()) {
            if (!votes.containsKey(one.vote().subject())
                    && one.check().get() instanceof VerificationResult.Accepted<Vote>) {
                votes.put(one.vote().subject(), one.vote());
            }
        }
        return votes.values();
    }

    /** Returns the signers of a held certificate, and all who have voted for its subject since, verified or not. */
    Signers claimedSigners(Certificate held) {
        Signers signers = held.signers().with(tally.voters(held.subject()));
        for (ValidatorIndex validator : unchecked.keySet()) {
            if (uncheckedVote(validator, held.subject()).isPresent()) {
                signers = signers.with(validator);
            }
        }
        return signers;
    }

    /**
     * Returns a held certificate extended by all valid votes for its subject. Unverified votes are verified for this,
     * each only once.
     */
    Certificate withLateVotes(Certificate held) {
        VoteSubject subject = held.subject();
        Signers signers = Signers.none(held.signers().setSize());
        List<Signature> signatures = new ArrayList<>();
        for (ValidatorIndex validator : claimedSigners(held).indexes()) {
            Optional<Vote> vote = held.voteOf(validator)
                    .or(() -> tally.voteOf(validator, subject))
                    .or(() -> verifyUnchecked(validator, subject));
            if (vote.isPresent()) {
                signers = signers.with(validator);
                signatures.add(vote.get().signature());
            }
        }
        return new Certificate(subject, signers, signatures);
    }

    private Optional<Unchecked> uncheckedVote(ValidatorIndex validator, VoteSubject subject) {
        return Optional.ofNullable(unchecked.get(validator))
                .map(votes -> votes.get(subject.kind()))
                .filter(one -> one.vote().subject().equals(subject));
    }

    /** Moves an unverified vote to the tally if it is valid, and drops it otherwise. */
    private Optional<Vote> verifyUnchecked(ValidatorIndex validator, VoteSubject subject) {
        Optional<Vote> valid = uncheckedVote(validator, subject)
                .filter(one -> one.check().get() instanceof VerificationResult.Accepted<Vote>)
                .map(Unchecked::vote);
        Optional.ofNullable(unchecked.get(validator)).ifPresent(votes -> votes.remove(subject.kind()));
        valid.ifPresent(tally::add);
        return valid;
    }

    /** Returns why this view was given up, as far as this process knows. */
    NullifyReason nullifyReason() {
        return nullifyReason;
    }

    void recordNullifyReason(NullifyReason reason) {
        nullifyReason = reason;
    }

    boolean invalid() {
        return invalid;
    }

    void recordInvalid() {
        invalid = true;
    }

    /** Records whether the proposal waits, because the time of its block is too far ahead of this replica's clock. */
    void recordAheadOfClock(boolean isAhead) {
        isAheadOfClock = isAhead;
    }

    /** Returns what an expired timer tells the operator. */
    NullifyReason reasonForTimeout() {
        if (isAheadOfClock) {
            return NullifyReason.LEADER_CLOCK_AHEAD;
        }
        return proposalSeen() ? NullifyReason.VIEW_TIMEOUT : NullifyReason.LEADER_TIMEOUT;
    }

    /** Returns whether half of the view timer has passed. */
    boolean isPastHalfTime() {
        return isPastHalfTime || timedOut;
    }

    void recordHalfTime() {
        isPastHalfTime = true;
    }

    /** Forgets the timeout, since the view timer is started again. */
    void restartTimer() {
        isPastHalfTime = false;
        timedOut = false;
    }

    /** Returns how many timers of this view have expired, of any kind. */
    int expiredTimers() {
        return expiredTimers;
    }

    void recordExpiredTimer() {
        expiredTimers++;
    }

    boolean timedOut() {
        return timedOut;
    }

    void recordTimedOut() {
        timedOut = true;
    }

    ViewHoldings holdings(Predicate<BlockId> hasBlock) {
        List<VoteHoldings> votes = tally.holdings();
        return new ViewHoldings(
                view,
                certificates.containsKey(VoteKind.NOTARIZE),
                certificates.containsKey(VoteKind.NULLIFY),
                certificates.containsKey(VoteKind.FINALIZE),
                blockCertificate()
                        .map(certificate -> hasBlock.test(certificate.subject().block()))
                        .orElse(false),
                votes.subList(0, Math.min(ViewHoldings.MAX_VOTES, votes.size())));
    }
}
