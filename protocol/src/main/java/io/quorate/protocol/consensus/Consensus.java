package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.BlockTree.Reason;
import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.ingress.CheckedProposal;
import io.quorate.protocol.ingress.Verdict;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Proposal;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The consensus state machine. It takes verified messages, blocks and timers, and acts through {@link Effects}.
 *
 * <p>Not thread-safe: it is owned by the replica's thread. Call {@link #beginStep} with the current time before the
 * inputs of a step.
 */
public final class Consensus {
    /** A replica that is behind accepts no unsolicited votes or certificates of further views once it knows this many. */
    private static final int MAX_VIEWS_WHILE_BEHIND = 1_024;

    private final ConsensusConfig config;
    private final Effects effects;
    private final Function<ValidatorSet, Optional<PublicKey>> keys;
    private final BlockTree tree;
    private final Voter voter;
    private final Proposer proposer;
    private final Finalizer finalizer;
    private final Pacemaker pacemaker;
    private final EquivocationDetector equivocations;
    private final ProposalAssembler proposals;
    private final EpochProofs proofs;

    private EpochState epoch;
    private ActivityTracker activity;
    private LeaderPunctuality punctuality;
    private BlockTime now = BlockTime.EPOCH;
    /** The certificate with which this replica entered the current view. */
    private Optional<Certificate> entry = Optional.empty();
    /** The finalization of the previous epoch's last block, if known. It allows to enter view 1. */
    private Optional<Certificate> boundary;
    /** Whether something changed since the last attempt to propose and notarize. */
    private boolean dirty = true;

    /** When this replica last proposed, if that was an empty block. */
    private Optional<BlockTime> emptyAt = Optional.empty();

    /** The last round in which this replica could not propose; it is reported once per round. */
    private Round impossibleIn = Round.GENESIS;

    private boolean started;
    /** Whether this replica must not vote, even if it is a validator. */
    private boolean votingStopped;

    /** The last round in which an earlier process may have cast votes that this process does not know about. */
    private Round uncertainUpTo = Round.GENESIS;

    /**
     * Creates the state machine at a finalized head. Call {@link #restore} for each entry of the journal, then {@link
     * #start}.
     *
     * @param application must be a {@link GuardedApplication}
     * @param keys the key of this replica's votes in an epoch with a set, if it has one; called when an epoch begins
     * @param finalization the highest known finalization of the head or one of its ancestors, back to the previous
     *     epoch's last block
     */
    public Consensus(
            ConsensusConfig config,
            Effects effects,
            Application application,
            MerkleState finalState,
            Function<ValidatorSet, Optional<PublicKey>> keys,
            EpochStart start,
            Block head,
            Optional<Certificate> finalization) {
        this.config = config;
        this.effects = effects;
        this.keys = keys;
        this.tree = new BlockTree(application, finalState, head, config.blockMemory(), effects::store);
        this.voter = new Voter(config, tree);
        EpochRules rules = effects.rules();
        this.proposer = new Proposer(config, tree, application, effects, rules.parameters());
        this.pacemaker = new Pacemaker(rules.parameters(), effects);
        this.finalizer = new Finalizer(config, tree, effects, pacemaker.emptyBlocks());
        this.equivocations = new EquivocationDetector(effects);
        this.proposals = new ProposalAssembler(tree, effects, equivocations);
        this.epoch = new EpochState(start, rules, keys.apply(start.set()));
        this.proofs = new EpochProofs(effects);
        proofs.begin(epoch);
        this.activity = new ActivityTracker(start.set());
        this.punctuality = new LeaderPunctuality(start.set());
        this.boundary = finalization.filter(
                certificate -> start.epoch().isAfter(certificate.round().epoch()));
        finalization
                .filter(certificate -> certificate.round().epoch().equals(start.epoch()))
                .ifPresent(certificate -> {
                    epoch.view(certificate.view()).recordCertificate(certificate);
                    epoch.finalize(certificate.view());
                    advanceView(certificate);
                });
    }

    // ---- inputs

    /** Sets the time of the next step. */
    public void beginStep(BlockTime time) {
        now = time;
        finalizer.beginStep();
    }

    /** Restores a certificate from the journal. Only before {@link #start}. */
    public void restore(Certificate certificate) {
        equivocations.onCertificate(epoch, certificate);
        record(certificate);
        progress();
    }

    /** Restores one of this replica's own votes from the journal. Only before {@link #start}. */
    public void restore(Vote vote) {
        if (isOpen(vote.subject().round())) {
            recordOwn(epoch.view(vote.subject().view()), vote);
        }
    }

    /** Restores a block from the journal. Only before {@link #start}. */
    public void restore(Block block) {
        tree.restore(block);
        progress();
    }

    /** Enters the highest view that the certificates allow, and sends the stored votes again. */
    public void start() {
        // consensus.md, Persist before send: sends stored signatures again instead of signing anew
        started = true;
        finalizer.limitSteps();
        if (!epoch.isSupported()) {
            advanceView(View.ZERO.next(), boundary);
            return;
        }
        if (epoch.current().number() == 0) {
            advanceView(View.ZERO.next(), boundary);
        } else {
            activity.trackFrom(epoch.current());
            announce();
        }
        List<ViewState> undecided = List.copyOf(epoch.undecided());
        undecided.forEach(state -> state.own().values().forEach(effects::resend));
        // The own votes are counted only now. After a crash, the journal may lack the certificate that the last vote
        // completed; a validator that is a quorum by itself gets no other vote that could complete it.
        List.copyOf(epoch.open())
                .forEach(state -> List.copyOf(state.own().values()).forEach(this::count));
        for (ViewState state : undecided) {
            state.certificate(VoteKind.NOTARIZE).ifPresent(notarization -> castFinalize(state, notarization));
        }
        proposeAgain();
        progress();
    }

    private void proposeAgain() {
        // consensus.md, Propose: after a restart, the same proposal is sent again
        ViewState state = epoch.view(epoch.current());
        Vote own = state.own().get(VoteKind.NOTARIZE);
        if (own != null && epoch.leads(state.view())) {
            tree.get(own.subject().block()).ifPresent(block -> {
                Proposal proposal = new Proposal(block, own);
                state.recordProposal(proposal);
                effects.resend(proposal, entry);
            });
        }
    }

    /** Called when the node may have a further key. If the set names it, this replica is a validator from now on. */
    public void onKeys() {
        if (epoch.self().isEmpty()) {
            keys.apply(epoch.set()).ifPresent(epoch::voteWith);
            dirty = true;
        }
    }

    /** Called after a requested vote was signed in a later step: it may have completed a certificate. */
    public void onSigned() {
        progress();
    }

    /** Stops voting and proposing; the replica still follows the chain. */
    public void stopVoting() {
        votingStopped = true;
    }

    /** Treats a vote of this replica's key as its own, though an earlier process or another node cast it. */
    public void adopt(Vote vote) {
        if (isOpen(vote.subject().round())) {
            ViewState state = epoch.view(vote.subject().view());
            if (!state.own().containsKey(vote.subject().kind())) {
                state.recordOwn(vote);
            }
            count(vote);
        }
        progress();
    }

    /**
     * Resumes voting in the current view.
     *
     * @param uncertain up to this round it neither proposes nor finalizes, since that could contradict a lost vote
     */
    public void resumeVoting(Round uncertain) {
        uncertainUpTo = uncertain;
        votingStopped = false;
        dirty = true;
        ViewState current = epoch.view(epoch.current());
        if (current.timedOut() && current.tally().voters(VoteKind.NULLIFY).count() == 0) {
            // Nobody nullified this view, so perhaps nobody could vote in it: give it its full time now.
            current.restartTimers();
            pacemaker.begin(epoch.round(), epoch.leads(epoch.current()), highestFinalization(), now);
        }
        for (ViewState state : List.copyOf(epoch.undecided())) {
            state.certificate(VoteKind.NOTARIZE).ifPresent(notarization -> castFinalize(state, notarization));
        }
        progress();
    }

    /** Called for a proposal with a valid leader's vote; false if its vote is not new. */
    public boolean onProposal(Verified<CheckedProposal> verified) {
        Proposal proposal = verified.value().proposal();
        View view = proposal.round().view();
        if (!isOpen(proposal.round())) {
            equivocations.onLateVote(proposal.vote());
            return false;
        }
        if (!epoch.admits(view) || !proposal.vote().validator().equals(epoch.leader(view))) {
            return false;
        }
        ViewState state = epoch.view(view);
        CheckedBlock block = verified.value().block();
        // Only the block of the first proposal is stored, so that an equivocating leader cannot fill the memory.
        if (state.tally().subjectsOf(proposal.vote().validator(), VoteKind.NOTARIZE).stream()
                .allMatch(proposal.vote().subject()::equals)) {
            addBlock(block);
        }
        boolean counted = count(proposal.vote());
        equivocations.onProposal(epoch, state, proposal.vote(), block);
        if (block.isOverLimits()) {
            proposals.rejectOverLimits(state, proposal);
        }
        progress();
        return counted;
    }

    /** Called for a vote with a valid signature; false if it is not new. */
    public boolean onVote(Verified<Vote> verified) {
        Vote vote = verified.value();
        if (!isOpen(vote.subject().round())) {
            equivocations.onLateVote(vote);
        }
        boolean counted = count(vote);
        progress();
        return counted;
    }

    /**
     * Called for a vote that was not verified, since its subject has a certificate already. Returns true if it
     * contradicts a held vote: then the caller verifies it and passes it to {@link #onVote}.
     */
    public boolean onUnverifiedVote(Vote vote, boolean fromAuthor, Supplier<Verdict<Vote>> check) {
        // consensus.md, Evidence: a vote that contradicts one held is always verified
        if (equivocations.contradicts(epoch, vote)) {
            return true;
        }
        if (fromAuthor) {
            equivocations.remember(epoch, vote, check);
        }
        return false;
    }

    /** The votes in an unverified certificate that contradict held votes, and must be verified. */
    public List<Vote> contradicting(Certificate certificate) {
        // consensus.md, Evidence: the signers of a second certificate for a held subject, too
        return equivocations.contradicting(epoch, certificate);
    }

    /** The votes in an unverified certificate that would improve the proof of its epoch, and should be verified. */
    public List<Vote> missingFromProof(Certificate certificate) {
        return proofs.missingVotes(certificate);
    }

    /** The held votes of past views for subjects that got no quorum. */
    public List<VoteHoldings> dissent() {
        return equivocations.dissent(epoch);
    }

    /** A few held votes that contradict those that a peer reports. */
    public List<Vote> conflictingVotes(List<VoteHoldings> dissent) {
        return equivocations.conflictingVotes(epoch, dissent);
    }

    /**
     * Whether votes and certificates of a round are of no use if they arrive unsolicited, as this replica is far from
     * applying them. Anybody can replay all those of an epoch, and a replica that is behind would keep each one. It
     * gets the certificates that it needs with their blocks.
     *
     * @param behind whether peers are known to have final blocks that this replica lacks
     */
    public boolean isSurplus(Round round, BooleanSupplier behind) {
        long view = round.view().number();
        if (!round.epoch().equals(epoch.epoch())
                || view - epoch.finalized().number() <= ConsensusConfig.WINDOW
                || !epoch.certificates(round.view()).isEmpty()) {
            return false;
        }
        return highestFinalization().number() - view > ConsensusConfig.WINDOW
                || (epoch.size() >= MAX_VIEWS_WHILE_BEHIND
                        && (finalizer.target().isPresent() || behind.getAsBoolean()));
    }

    /** Whether a finalization waits for its blocks. */
    public boolean hasWaitingFinalization() {
        return finalizer.target().isPresent();
    }

    /** Whether a round is near the current one, so that this replica may still sign in it. */
    public boolean isNear(Round round) {
        return isOpen(round) && epoch.admits(round.view());
    }

    /** Called for a verified certificate; false if it is known or of no use. */
    public boolean onCertificate(Verified<Certificate> verified) {
        equivocations.onCertificate(epoch, verified.value());
        proofs.consider(verified.value());
        boolean recorded = record(verified.value());
        progress();
        return recorded;
    }

    /** Called for a requested block. */
    public void onBlock(Verified<CheckedBlock> verified) {
        addBlock(verified.value());
        progress();
    }

    /** Whether {@link #onPending} would have any effect in this view. */
    public boolean reactsToPending() {
        return !pacemaker.areTimersStarted() || (epoch.leads(epoch.current()) && !pacemaker.isUrgent());
    }

    /** Whether the view's timers run because something is pending, so that its leader has to be told. */
    public boolean awaitsProposal() {
        return pacemaker.areTimersStarted();
    }

    /** Called when a transaction became pending. */
    public void onPending() {
        startTimers();
        progress();
    }

    /** Called when a validator forwarded transactions to this replica for a round, which may not have begun. */
    public void onForwarded(ValidatorIndex validator, Round round) {
        pacemaker.onForwarded(validator, round);
        if (round.equals(epoch.round()) && epoch.leads(epoch.current())) {
            onAwaited();
            progress();
        }
    }

    /**
     * Whether a vote that need not be counted should still be verified and forwarded, as a heartbeat of its author.
     */
    public boolean isHeartbeat(Vote vote) {
        return isOpen(vote.subject().round())
                && epoch.admits(vote.subject().view())
                && activity.isHeartbeatDue(vote.validator(), vote.subject().view());
    }

    /** Whether a vote that need not be counted should still be verified and forwarded, for the proof of its epoch. */
    public boolean isWantedForProof(Vote vote) {
        return proofs.isWorthRelaying(vote);
    }

    /** Called when a validator showed that it is alive by a vote that was not counted. */
    public void onHeartbeat(ValidatorIndex validator) {
        activity.recordActivity(validator, epoch.current());
    }

    /** Handles a timer of a round. Timers are never cancelled, so one that belongs to another round does nothing. */
    public void onTimer(Timer.OfRound timer) {
        if (timer.round().equals(epoch.round())) {
            timer.accept(new RoundTimers());
        }
        progress();
    }

    /** Handles the timers of the current round. They mostly record what has happened; {@link #progress} acts on it. */
    private final class RoundTimers implements Timer.RoundVisitor {
        @Override
        public void onLeader() {
            epoch.view(epoch.current()).recordLeaderTimedOut();
        }

        @Override
        public void onViewEnd() {
            epoch.view(epoch.current()).recordTimedOut();
        }

        @Override
        public void onIdle() {
            pacemaker.onIntervalOver();
            dirty = true;
        }

        @Override
        public void onRecheck() {
            pacemaker.onRecheck();
            dirty = true;
        }

        @Override
        public void onRepeat() {
            repeat();
        }
    }

    /** Does the periodic work: it improves epoch proofs, and asks again for blocks that a finalization needs. */
    public void onTick() {
        proofs.onTick();
        progress();
    }

    /** Continues to commit final blocks after the previous step has reached its limit of work. */
    public void onContinue() {
        progress();
    }

    // ---- rules

    /** consensus.md, Parameters and upgrades: a replica takes no part in an epoch whose blocks it cannot execute. */
    private boolean isActive() {
        return started && epoch.isSupported();
    }

    private void progress() {
        boolean again = true;
        while (again) {
            again = finalizeOne();
            // A step that is full must not execute the blocks that it could not commit.
            if (isActive()
                    && !votingStopped
                    && !finalizer.isStepFull()
                    && !config.hasReachedHalt(tree.head().height())) {
                boolean changed = dirty;
                dirty = false;
                again |= changed && tryPropose();
                again |= changed && tryNotarize();
                again |= tryNullify();
                again |= dirty;
            }
        }
    }

    private boolean finalizeOne() {
        Finalizer.Applied applied = finalizer.applyOne(epoch);
        if (applied.any()) {
            pacemaker.latency().finalized(epoch.finalized(), epoch::isNullified);
        }
        applied.by().ifPresent(proofs::consider);
        applied.next().ifPresent(next -> begin(next, applied.by()));
        dirty |= applied.any();
        return applied.any();
    }

    private void begin(EpochStart next, Optional<Certificate> by) {
        // consensus.md, Epochs
        CoreInvariant.EPOCH_FOLLOWS_LAST_BLOCK.require(
                next.epoch().equals(epoch.epoch().next())
                        && next.block().equals(tree.head().id()),
                next.epoch());
        boundary = by;
        finalizer.clear();
        epoch.end();
        equivocations.ended(epoch);
        epoch = new EpochState(next, effects.rules(), keys.apply(next.set()));
        proofs.begin(epoch);
        tree.beginEpoch();
        activity = new ActivityTracker(next.set());
        punctuality = new LeaderPunctuality(next.set());
        pacemaker.beginEpoch(next.epoch(), epoch.parameters());
        proposer.beginEpoch(epoch.parameters());
        // consensus.md, Persist before send: stored votes are sent again. The journal may hold votes of this epoch
        // already, if the signing history was imported without the blocks.
        List<Vote> signed = effects.signedIn(next.epoch());
        signed.forEach(vote -> recordOwn(epoch.view(vote.subject().view()), vote));
        advanceView(View.ZERO.next(), by);
        if (isActive()) {
            signed.forEach(effects::resend);
            signed.forEach(this::count);
        }
    }

    private boolean tryPropose() {
        ViewState state = epoch.view(epoch.current());
        if (!epoch.leads(epoch.current())
                || !state.canSend(VoteKind.NOTARIZE)
                || state.sent(VoteKind.NULLIFY)
                || isUncertain(state)) {
            return false;
        }
        Proposer.Plan plan = proposer.plan(epoch, now, effects.pending(), pacemaker.isUrgent());
        if (plan instanceof Proposer.Plan.NeedsCertificate needs) {
            effects.requestCertificates(epoch.round(needs.view()), Optional.empty());
        } else if (plan instanceof Proposer.Plan.NeedsBlock needs) {
            effects.requestBlock(needs.block(), Optional.empty());
        } else if (plan instanceof Proposer.Plan.Propose propose) {
            Block block = propose.block();
            emptyAt = block.transactions().isEmpty() ? Optional.of(now) : Optional.empty();
            Subject subject = Subject.notarize(epoch.round(), propose.parentView(), block.id());
            requireMayCast(state, subject);
            tree.journal(block.id());
            state.recordRequested(VoteKind.NOTARIZE);
            return requested(state, subject, effects.propose(block, subject, entry, own -> {
                if (state.view().equals(epoch.current())) {
                    state.recordProposal(new Proposal(block, own));
                }
                keepOwn(state, own);
            }));
        } else if (plan instanceof Proposer.Plan.Impossible impossible && !impossibleIn.equals(epoch.round())) {
            impossibleIn = epoch.round();
            effects.proposalFailed(epoch.round(), Optional.empty(), impossible.reason());
        }
        return false;
    }

    private boolean tryNotarize() {
        ViewState state = epoch.view(epoch.current());
        if (state.proposal().isEmpty() || !Voter.mayNotarize(epoch, state)) {
            return false;
        }
        Proposal proposal = state.proposal().get();
        Optional<ValidatorIndex> leader = Optional.of(proposal.vote().validator());
        Voter.Validation validation = voter.validate(epoch, proposal, now);
        boolean isEarly = validation instanceof Voter.Validation.Early;
        if (isEarly || validation instanceof Voter.Validation.Valid) {
            punctuality.record(proposal.vote().validator(), state.view(), isEarly);
        }
        if (validation instanceof Voter.Validation.Valid) {
            // consensus.md, Notarize: durably stored
            tree.journal(proposal.block().id());
            return cast(state, proposal.vote().subject());
        }
        if (validation instanceof Voter.Validation.Invalid invalid) {
            state.recordInvalid();
            effects.invalid(proposal, invalid.rejection());
            tree.checked(proposal.block().id())
                    .ifPresent(block -> equivocations.onProposal(epoch, state, proposal.vote(), block));
        } else if (validation instanceof Voter.Validation.NeedsCertificate needs) {
            effects.requestCertificates(epoch.round(needs.view()), leader);
        } else if (validation instanceof Voter.Validation.NeedsBlock needs) {
            effects.requestBlock(needs.block(), leader);
        } else if (validation instanceof Voter.Validation.Early early) {
            pacemaker.scheduleRecheck(epoch.round(), early.delay());
        }
        return false;
    }

    private boolean tryNullify() {
        ViewState state = epoch.view(epoch.current());
        Optional<NullifyReason> reason = Voter.nullifyReason(epoch, state, activity, punctuality);
        if (reason.isEmpty()) {
            return false;
        }
        // The reason is recorded first, because this vote may complete the nullification that reports it.
        state.recordNullifyReason(reason.get());
        if (!cast(state, Subject.nullify(epoch.round()))) {
            return false;
        }
        pacemaker.scheduleResend(epoch.round(state.view()));
        return true;
    }

    private void castFinalize(ViewState state, Certificate notarization) {
        if (isActive() && !votingStopped && Voter.mayFinalize(epoch, state) && !isUncertain(state)) {
            cast(state, notarization.subject().as(VoteKind.FINALIZE));
        }
    }

    private boolean isUncertain(ViewState state) {
        // consensus.md, Before the first vote of a process
        return !epoch.round(state.view()).isAfter(uncertainUpTo);
    }

    private boolean cast(ViewState state, Subject subject) {
        if (epoch.self().isEmpty()) {
            return false;
        }
        requireMayCast(state, subject);
        // consensus.md, Signers: a requested vote counts as cast
        state.recordRequested(subject.kind());
        return requested(state, subject, effects.cast(subject, own -> keepOwn(state, own)));
    }

    private void requireMayCast(ViewState state, Subject subject) {
        CoreInvariant.VOTES_ONLY_WHEN_ALLOWED.require(started && !votingStopped, subject);
        Voter.requireConsistent(epoch, state, subject);
    }

    /** Records the outcome of a request for a vote; returns {@code allowed}. */
    private boolean requested(ViewState state, Subject subject, boolean allowed) {
        if (!allowed) {
            state.recordRefused(subject.kind());
        } else if (subject.kind() == VoteKind.NOTARIZE && !state.own().containsKey(VoteKind.NOTARIZE)) {
            // The block must still be here when the signature comes.
            tree.keep(subject.block(), state.view(), Reason.PROPOSED);
        }
        return allowed;
    }

    private void keepOwn(ViewState state, Vote vote) {
        if (state.view().isAfter(epoch.finalized())) {
            recordOwn(state, vote);
        }
        count(vote);
    }

    private void recordOwn(ViewState state, Vote vote) {
        state.recordOwn(vote);
        if (vote.subject().kind() == VoteKind.NOTARIZE) {
            tree.keep(vote.subject().block(), state.view(), Reason.PROPOSED);
        }
    }

    private boolean count(Vote vote) {
        Subject subject = vote.subject();
        if (!isOpen(subject.round()) || !epoch.admits(subject.view())) {
            return false;
        }
        ViewState state = epoch.view(subject.view());
        Optional<Evidence> found = state.tally().evidence(vote);
        VoteTally.Outcome outcome = state.tally().add(vote);
        // Anybody can repeat an old vote. That shows only that its author was alive then.
        boolean old =
                outcome instanceof VoteTally.Outcome.Duplicate && subject.view().isBefore(epoch.current());
        activity.recordVerifiedVote(vote.validator(), subject.view(), old ? subject.view() : epoch.current());
        if (outcome instanceof VoteTally.Outcome.Duplicate || outcome instanceof VoteTally.Outcome.OverLimit) {
            return false;
        }
        equivocations.onCounted(epoch, state, vote, found);
        effects.counted(vote);
        dirty |= proposals.adopt(epoch, state);
        if (outcome instanceof VoteTally.Outcome.Certified certified) {
            equivocations.onCertified(epoch, state, certified.certificate());
            record(certified.certificate());
        } else if (subject.kind() == VoteKind.NOTARIZE
                && !subject.view().isBefore(epoch.current())
                && !subject.view().isAfter(epoch.current().next())
                && !tree.holds(subject.block())) {
            // consensus.md, Fetch: a notarize vote for a block that is not held starts its fetch at once. One
            // validator could otherwise have blocks downloaded for the whole window, so later views do not count.
            effects.requestBlock(subject.block(), Optional.of(vote.validator()));
        }
        return true;
    }

    private boolean record(Certificate certificate) {
        View view = certificate.view();
        if (!certificate.round().epoch().equals(epoch.epoch())) {
            return false;
        }
        boolean lateNotarization = certificate.kind() == VoteKind.NOTARIZE && view.equals(epoch.finalized());
        if (!view.isAfter(epoch.finalized()) && !lateNotarization) {
            return false;
        }
        ViewState state = epoch.view(view);
        if (state.certificate(certificate.kind()).isPresent()) {
            return false;
        }
        state.recordCertificate(certificate);
        if (certificate.kind() != VoteKind.NULLIFY) {
            tree.keep(certificate.subject().block(), view, Reason.CERTIFIED);
        }
        activity.recordActivity(certificate.signers(), epoch.current());
        proposer.certified(certificate, state, now);
        dirty = true;
        if (started) {
            effects.storeCertificate(certificate);
        }
        switch (certificate.kind()) {
            case NOTARIZE -> {
                pacemaker.latency().notarized(view, now);
                castFinalize(state, certificate);
            }
            case FINALIZE -> finalizer.add(certificate);
            case NULLIFY -> reportNullified(state);
        }
        advanceView(certificate);
        return true;
    }

    /** Tells the operator why a view has failed. Views that this replica only passes while it catches up are left out. */
    private void reportNullified(ViewState state) {
        // consensus.md, Nullification: for the protocol, a nullification only lets the replica enter the next view.
        View view = state.view();
        if (started && epoch.admits(view) && !view.isAfter(epoch.current())) {
            effects.nullified(epoch.round(view), epoch.leader(view), state.nullifyReason());
        }
    }

    private void advanceView(Certificate certificate) {
        advanceView(certificate.view().next(), Optional.of(certificate));
    }

    private void advanceView(View view, Optional<Certificate> by) {
        // consensus.md, Enter: views only go up
        if (!view.isAfter(epoch.current())) {
            return;
        }
        if (view.number() - epoch.current().number() > ConsensusConfig.SKIP_AFTER_VIEWS) {
            activity.trackFrom(view);
        }
        epoch.enter(view);
        epoch.view(view)
                .proposal()
                .ifPresent(proposal -> tree.keep(proposal.block().id(), view, Reason.PROPOSED));
        entry = by;
        equivocations.onEntered(epoch);
        if (isActive()) {
            announce();
        }
    }

    private void announce() {
        Round round = epoch.round();
        dirty = true;
        pacemaker.begin(round, epoch.leads(round.view()), highestFinalization(), now);
        if (epoch.view(round.view()).sent(VoteKind.NULLIFY)) {
            pacemaker.scheduleResend(round);
        }
        // If this replica has just proposed an empty block, the pending transactions cannot be in the next block
        // either. A validator that is a quorum by itself would otherwise propose empty blocks without end.
        if (effects.enter(round, epoch.leader(round.view()), entry, inFlight())
                && emptyAt.filter(now::equals).isEmpty()) {
            startTimers();
        }
    }

    /**
     * Starts the view's timers, since something is pending. The leader must propose now, even if all has expired since,
     * unless empty blocks come too fast.
     */
    private void startTimers() {
        pacemaker.startTimers(epoch.round(), now);
        if (epoch.leads(epoch.current())) {
            onAwaited();
        }
    }

    /** The view of the highest known finalization, whether its blocks are here or not. */
    private View highestFinalization() {
        return finalizer
                .target()
                .map(Certificate::view)
                .filter(view -> view.isAfter(epoch.finalized()))
                .orElse(epoch.finalized());
    }

    private void onAwaited() {
        pacemaker.onAwaited();
        dirty = true;
    }

    private void repeat() {
        // consensus.md, Repeat
        ViewState state = epoch.view(epoch.current());
        if (state.sent(VoteKind.NULLIFY)) {
            Optional.ofNullable(state.own().get(VoteKind.NULLIFY)).ifPresent(effects::resend);
            entry.ifPresent(effects::resend);
            pacemaker.scheduleResend(epoch.round());
        }
    }

    private void addBlock(CheckedBlock checked) {
        if (checked.isOverLimits()) {
            // The header is enough to refuse the block, once the proposer's vote is here. The body was not checked.
            epoch.open().forEach(state -> proposals.rejectIfProposed(epoch, state, checked));
            return;
        }
        if (tree.add(checked)) {
            dirty = true;
            epoch.open().forEach(state -> proposals.adopt(epoch, state));
        }
    }

    private boolean isOpen(Round round) {
        return round.epoch().equals(epoch.epoch());
    }

    /** The notarized blocks of past views that are not final yet. */
    public List<Block> inFlight() {
        return epoch.open().stream()
                .filter(state -> state.view().isBefore(epoch.current()))
                .flatMap(state -> state.certificate(VoteKind.NOTARIZE).stream())
                .flatMap(notarization -> tree.get(notarization.subject().block()).stream())
                .toList();
    }

    // ---- queries

    /** A read-only view of the state. */
    public ConsensusState state() {
        return new ConsensusState(epoch, tree, entry);
    }

    /** The timeout of the current view, counted from the start of its timers. */
    public Duration viewTimer() {
        return pacemaker.viewTimer();
    }

    /** Whether a block is held: the finalized head, or one above it. */
    public boolean holds(BlockId id) {
        return tree.holds(id);
    }

    /** Whether a block above the finalized head is held, and all blocks between them. */
    public boolean holdsAllUpTo(BlockId id) {
        return !tree.path(id).blocks().isEmpty();
    }
}
