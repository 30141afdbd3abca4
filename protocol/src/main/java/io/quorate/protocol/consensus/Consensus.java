package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.BlockTree.Reason;
import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.ingress.CheckedProposal;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The consensus state machine. It takes verified messages, blocks and timers, and acts through {@link Effects}. The
 * documentation of this package follows one view through it.
 *
 * <p>Each input method only records what has arrived, and then calls {@link #progress}, which applies the rules until
 * none has anything left to do. The rules therefore do not depend on the order in which messages arrive.
 *
 * <p>This class is not thread-safe: the replica's thread owns it. That thread calls {@link #beginStep} with the current
 * time before the inputs of a step.
 */
public final class Consensus {
    /**
     * A replica that is behind accepts no unsolicited votes or certificates of further views once it holds this many
     * views.
     */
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
    private final WastedExecutions wasted = new WastedExecutions();

    private EpochState epoch;
    private ActivityTracker activity;
    private LeaderPunctuality punctuality;
    private BlockTime now = BlockTime.EPOCH;
    /** The certificate with which this replica entered the current view. */
    private Optional<Certificate> entry = Optional.empty();
    /** The finalization of the previous epoch's last block, if it is known. It is the entry certificate of view 1. */
    private Optional<Certificate> boundary;
    /**
     * Whether anything has changed since the last attempt to propose or notarize. Those attempts may execute a block,
     * so they are not repeated without cause.
     */
    private boolean dirty = true;

    /** The last round in which this replica could not propose. It keeps the failure from being reported twice. */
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
        this.finalizer = new Finalizer(config, tree, application, effects, pacemaker.passes());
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

    /** Restores a certificate from the journal. This must be called before {@link #start}. */
    public void restore(Certificate certificate) {
        equivocations.onCertificate(epoch, certificate);
        record(certificate);
        progress();
    }

    /** Restores one of this replica's own votes from the journal. This must be called before {@link #start}. */
    public void restore(Vote vote) {
        if (isInCurrentEpoch(vote.subject().round())) {
            recordOwn(epoch.view(vote.subject().view()), vote);
        }
    }

    /** Restores a block from the journal. This must be called before {@link #start}. */
    public void restore(Block block) {
        tree.restore(block);
        progress();
    }

    /** Enters the highest view that the certificates allow, and sends the stored votes again. */
    public void start() {
        // consensus.md, Persist before send: the earlier process may have died between writing a vote and sending it.
        // The stored votes are therefore sent again, and nothing is signed a second time.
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
        // This replica's own votes are counted only now. After a crash the journal may lack the certificate that its
        // last vote completed, and a validator that is a quorum by itself gets no other vote that could complete it.
        List.copyOf(epoch.open())
                .forEach(state -> List.copyOf(state.own().values()).forEach(this::count));
        for (ViewState state : undecided) {
            state.certificate(VoteKind.NOTARIZE).ifPresent(notarization -> castFinalize(state, notarization));
        }
        proposeAgain();
        progress();
    }

    private void proposeAgain() {
        // consensus.md, Propose: a leader that restarts in its own view must not build a second block, so it sends the
        // same proposal again.
        ViewState state = epoch.view(epoch.current());
        Vote own = state.own().get(VoteKind.NOTARIZE);
        if (own != null && epoch.leads(state.view())) {
            tree.get(own.subject().block()).ifPresent(block -> {
                BlockProposal proposal = new BlockProposal(block, own);
                state.recordProposal(proposal);
                effects.resend(proposal, entry);
            });
        }
    }

    /**
     * Looks for this replica's key again, because a remote signer has connected. If the set names one of the signer's
     * keys, this replica is a validator from now on.
     */
    public void onKeys() {
        if (epoch.self().isEmpty()) {
            keys.apply(epoch.set()).ifPresent(epoch::voteWith);
            dirty = true;
        }
    }

    /** Applies the rules after a remote signer has returned a vote, which may have completed a certificate. */
    public void onSigned() {
        progress();
    }

    /** Stops voting and proposing. The replica still follows the chain. */
    public void stopVoting() {
        votingStopped = true;
    }

    /**
     * Treats votes of this replica's key as its own, although an earlier process or another node cast them. The replica
     * then casts no vote that contradicts one of them.
     */
    public void adopt(List<Vote> votes) {
        List<Vote> current = votes.stream()
                .filter(vote -> isInCurrentEpoch(vote.subject().round()))
                .toList();
        // Counting a vote can make this replica vote, so all are recorded before the first is counted.
        for (Vote vote : current) {
            ViewState state = epoch.view(vote.subject().view());
            if (!state.own().containsKey(vote.subject().kind())) {
                state.recordOwn(vote);
            }
        }
        current.forEach(this::count);
        progress();
    }

    /**
     * Resumes voting in the current view.
     *
     * @param uncertain the last round in which the replica neither proposes nor votes to finalize, because that could
     *     contradict a vote that its journal has lost
     */
    public void resumeVoting(Round uncertain) {
        uncertainUpTo = uncertain;
        votingStopped = false;
        dirty = true;
        ViewState current = epoch.view(epoch.current());
        if (current.timedOut() && current.tally().voters(VoteKind.NULLIFY).count() == 0) {
            // The view has timed out, but nobody has voted to nullify it. The others were probably waiting to sign as
            // well, so the view gets its full time again.
            current.restartTimers();
            pacemaker.begin(epoch, highestFinalization(), parentWork(), now);
        }
        for (ViewState state : List.copyOf(epoch.undecided())) {
            state.certificate(VoteKind.NOTARIZE).ifPresent(notarization -> castFinalize(state, notarization));
        }
        progress();
    }

    /**
     * Handles a proposal whose leader's vote is verified. Returns whether that vote was new, so that the caller
     * forwards it.
     */
    public boolean onProposal(Verified<CheckedProposal> verified) {
        BlockProposal proposal = verified.value().proposal();
        View view = proposal.round().view();
        if (!isInCurrentEpoch(proposal.round())) {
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

    /** Notes that a validator has requested transactions of a block. */
    public void onAsked(ValidatorIndex validator, BlockId block) {
        proposer.asked(epoch.epoch(), validator, block, now);
    }

    /** Handles a verified vote. Returns whether it was new, so that the caller forwards it. */
    public boolean onVote(Verified<Vote> verified) {
        Vote vote = verified.value();
        if (!isInCurrentEpoch(vote.subject().round())) {
            equivocations.onLateVote(vote);
        }
        boolean counted = count(vote);
        progress();
        return counted;
    }

    /**
     * Handles a vote that was not verified, because its subject has a certificate already.
     *
     * @param fromAuthor whether the vote came from its author's node. Only then is it kept, so that nobody else can
     *     take its place with a forgery
     * @param check verifies the vote, should it be needed later
     * @return whether the vote contradicts a held one. The caller then verifies it and passes it to {@link #onVote}
     */
    public boolean onUnverifiedVote(Vote vote, boolean fromAuthor, Supplier<VerificationResult<Vote>> check) {
        // consensus.md, Evidence: a vote that contradicts a held one is always verified, because it may prove an
        // offence.
        if (equivocations.contradicts(epoch, vote)) {
            return true;
        }
        if (fromAuthor) {
            equivocations.remember(epoch, vote, check);
        }
        return false;
    }

    /** Returns the votes in an unverified certificate that contradict held votes, and must be verified. */
    public List<Vote> contradicting(Certificate certificate) {
        // consensus.md, Evidence: a second certificate for the same subject may have other signers, and one of them may
        // have voted differently elsewhere.
        return equivocations.contradicting(epoch, certificate);
    }

    /**
     * Returns the votes in an unverified certificate that would improve the proof of its epoch, and should be verified.
     */
    public List<Vote> missingFromProof(Certificate certificate) {
        return proofs.missingVotes(certificate);
    }

    /**
     * Returns the minority votes: the held votes of past views for subjects that got no quorum. The status lists them,
     * so that a peer which holds a contradicting vote can complete the evidence.
     */
    public List<VoteHoldings> minorityVotes() {
        return equivocations.minorityVotes(epoch);
    }

    /** Returns a few held votes that contradict those that a peer reports. */
    public List<Vote> conflictingVotes(List<VoteHoldings> minorityVotes) {
        return equivocations.conflictingVotes(epoch, minorityVotes);
    }

    /**
     * Returns whether unsolicited votes and certificates of a round should be dropped, because this replica is far from
     * applying them. Anybody can replay all certificates of an epoch, and a replica that is behind would otherwise keep
     * each one. It gets those that it needs together with their blocks.
     *
     * @param behind whether peers are known to have final blocks that this replica lacks
     */
    public boolean isTooFarAhead(Round round, BooleanSupplier behind) {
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

    /** Returns whether a finalization waits for its blocks. */
    public boolean hasWaitingFinalization() {
        return finalizer.target().isPresent();
    }

    /** Returns whether a round is near the current one, so that this replica may still sign in it. */
    public boolean isNear(Round round) {
        return isInCurrentEpoch(round) && epoch.admits(round.view());
    }

    /** Handles a verified certificate. Returns false if it is known or of no use. */
    public boolean onCertificate(Verified<Certificate> verified) {
        equivocations.onCertificate(epoch, verified.value());
        proofs.consider(verified.value());
        boolean recorded = record(verified.value());
        progress();
        return recorded;
    }

    /** Handles a block that this replica has requested. */
    public void onBlock(Verified<CheckedBlock> verified) {
        addBlock(verified.value());
        progress();
    }

    /** Returns whether {@link #onTransactions} would have any effect in this view. */
    public boolean reactsToPending() {
        return !pacemaker.areTimersStarted()
                || (epoch.leads(epoch.current()) && epoch.view(epoch.current()).canSend(VoteKind.NOTARIZE));
    }

    /**
     * Returns whether the timers of this view were started early, and there is no proposal yet. The leader must then
     * be told, or it would still wait when they expire.
     */
    public boolean awaitsProposal() {
        return pacemaker.areTimersStarted() && !epoch.view(epoch.current()).proposalSeen();
    }

    /**
     * Handles new transactions, which this replica proposes if it leads.
     *
     * @param pending whether one of them starts the timers of the view (consensus.md, Idle)
     */
    public void onTransactions(boolean pending) {
        if (pending) {
            startTimers();
        }
        dirty |= epoch.leads(epoch.current());
        progress();
    }

    /**
     * Handles a pass: a validator tells this replica, as the leader of a round, that transactions are pending. That
     * round may not have begun here.
     */
    public void onPass(ValidatorIndex validator, Round round) {
        pacemaker.passes().add(epoch.set().get(validator).key(), round);
        if (round.equals(epoch.round()) && epoch.leads(epoch.current())) {
            pacemaker.scheduleGraceEnd(now);
            dirty |= pacemaker.isUrgent();
            progress();
        }
    }

    /**
     * Returns whether a vote that need not be counted should still be verified and forwarded, as a heartbeat of its
     * author.
     */
    public boolean isHeartbeat(Vote vote) {
        return isInCurrentEpoch(vote.subject().round())
                && epoch.admits(vote.subject().view())
                && activity.isHeartbeatDue(vote.validator(), vote.subject().view());
    }

    /**
     * Returns whether a vote that need not be counted should still be verified and forwarded, for the proof of its
     * epoch.
     */
    public boolean isWantedForProof(Vote vote) {
        return proofs.isWorthRelaying(vote);
    }

    /** Records a vote that was too late to be counted, and that its author's own node has sent. */
    public void onHeartbeat(Vote vote) {
        proposer.voted(vote, now);
        if (isInCurrentEpoch(vote.subject().round())) {
            activity.recordActivity(vote.validator(), vote.subject().view());
        }
    }

    /**
     * Handles the loss of connections to validators, which this replica has seen or a peer has reported.
     *
     * @param witness the validator that has lost them; empty for a full node
     */
    public void onDisconnected(Signers validators, Optional<ValidatorIndex> witness) {
        for (ValidatorIndex validator : validators.indexes()) {
            witness.ifPresent(index -> activity.recordDisconnection(validator, index, epoch.current()));
        }
        progress();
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
            // consensus.md, Timers: a long block may be slow to arrive, or have transactions that only the leader was
            // given.
            if (epoch.view(epoch.current()).mayHaveLongProposal(epoch.leader(epoch.current()))) {
                pacemaker.beginOvertime();
            } else {
                onOvertimeEnd();
            }
        }

        @Override
        public void onOvertimeEnd() {
            epoch.view(epoch.current()).recordTimedOut();
        }

        @Override
        public void onIdle() {
            pacemaker.onIntervalOver();
            dirty = true;
        }

        @Override
        public void onGrace() {
            pacemaker.onGraceOver();
            dirty = true;
        }

        @Override
        public void onFinalityOverdue() {
            // consensus.md, Idle: a notarized block that is still not final may need a descendant to become so.
            if (!pacemaker.areTimersStarted() && hasTransactionsInFlight()) {
                effects.pass(epoch.round(), epoch.leader(epoch.current()));
                startTimers();
            }
        }

        @Override
        public void onRecheck() {
            pacemaker.onRecheck();
            dirty = true;
        }
    }

    /** Does the periodic work, which is to improve epoch proofs. */
    public void onTick() {
        proofs.onTick();
    }

    /** Continues to commit final blocks after the previous step has reached its limit of work. */
    public void onContinue() {
        progress();
    }

    // ---- rules

    /**
     * Returns whether this replica takes part. It takes no part in an epoch whose blocks it cannot execute: see
     * consensus.md, Parameters and upgrades.
     */
    private boolean isActive() {
        return started && epoch.isSupported();
    }

    /**
     * Applies the rules until none of them changes anything. One rule can enable another: this replica's own vote may
     * complete a certificate, which begins a view that this replica leads. Finalization comes first, so that a new
     * block builds on the latest final state.
     */
    private void progress() {
        boolean again = true;
        while (again) {
            again = finalizeOne();
            // No vote is cast in a step that has reached its limit of work, because validating a proposal would execute
            // the very blocks that the step had no time to commit.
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
        if (isActive() && pacemaker.lacksParent()) {
            parentWork().ifPresent(work -> pacemaker.onParent(work, now));
        }
    }

    /**
     * Returns the work of the view that the entry certificate has ended; empty if its block or an ancestor is missing.
     */
    private Optional<ExecutionAllowance.Work> parentWork() {
        if (entry.isPresent() && entry.get().kind() == VoteKind.NULLIFY) {
            return Optional.of(new ExecutionAllowance.Work(
                    epoch.leader(entry.get().view()), ExecutionAllowance.MAX_EXECUTION_WORK));
        }
        BlockId id =
                entry.isPresent() ? entry.get().subject().block() : tree.head().id();
        if (tree.path(id).missing().isPresent()) {
            return Optional.empty();
        }
        return tree.get(id).map(parent -> ExecutionAllowance.Work.of(parent.header(), tree.executionWork(id)));
    }

    /**
     * Applies one finalization whose blocks have arrived, and begins the next epoch if it ends this one. Returns
     * whether there was one.
     */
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
        // consensus.md, Epochs: the views, the leaders and the votes of an epoch mean nothing in the next, so all state
        // but the block tree and the activity of the validators is replaced.
        CoreInvariant.EPOCH_FOLLOWS_LAST_BLOCK.require(
                next.epoch().equals(epoch.epoch().next())
                        && next.block().equals(tree.head().id()),
                next.epoch());
        boundary = by;
        finalizer.clear();
        epoch.end();
        equivocations.ended(epoch);
        activity = activity.inNextEpoch(next.set(), epoch.current());
        epoch = new EpochState(next, effects.rules(), keys.apply(next.set()));
        proofs.begin(epoch);
        tree.beginEpoch();
        wasted.retain(next.set());

        punctuality = new LeaderPunctuality(next.set());
        pacemaker.beginEpoch(next.set(), epoch.parameters());
        proposer.beginEpoch(epoch.parameters());
        // consensus.md, Persist before send: the journal may already hold votes of this epoch, if the signing history
        // was imported without the blocks. They are sent again like any stored vote.
        List<Vote> signed = effects.signedIn(next.epoch());
        signed.forEach(vote -> recordOwn(epoch.view(vote.subject().view()), vote));
        advanceView(View.ZERO.next(), by);
        if (isActive()) {
            signed.forEach(effects::resend);
            signed.forEach(this::count);
        }
    }

    /**
     * Proposes a block if this replica leads the view and has not proposed yet, or requests what it lacks to do so.
     * Returns whether it has proposed.
     */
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
        } else if (plan instanceof Proposer.Plan.Wait wait) {
            pacemaker.scheduleRecheck(wait.delay());
        } else if (plan instanceof Proposer.Plan.Propose propose) {
            Block block = propose.block();
            if (block.transactions().isEmpty()) {
                pacemaker.onEmptyProposal();
            }

            VoteSubject subject = VoteSubject.notarize(epoch.round(), propose.parentView(), block.id());
            requireMayCast(state, subject);
            tree.journal(block.id());
            state.recordRequested(VoteKind.NOTARIZE);
            return requested(state, subject, effects.propose(block, subject, entry, own -> {
                if (state.view().equals(epoch.current())) {
                    state.recordProposal(new BlockProposal(block, own));
                }
                keepOwn(state, own);
            }));
        } else if (plan instanceof Proposer.Plan.Impossible impossible && !impossibleIn.equals(epoch.round())) {
            impossibleIn = epoch.round();
            effects.proposalFailed(epoch.round(), Optional.empty(), impossible.reason());
        }
        return false;
    }

    /**
     * Votes for the proposal of the current view if it is valid, or requests what is needed to judge it. Returns
     * whether it has voted.
     */
    private boolean tryNotarize() {
        ViewState state = epoch.view(epoch.current());
        if (state.proposal().isEmpty() || !Voter.mayNotarize(epoch, state) || awaitsAnotherVote(state)) {
            return false;
        }
        BlockProposal proposal = state.proposal().get();
        Optional<ValidatorIndex> leader = Optional.of(proposal.vote().validator());
        Voter.Validation validation = voter.validate(epoch, proposal, now);
        boolean isEarly = validation instanceof Voter.Validation.Early;
        if (isEarly || validation instanceof Voter.Validation.Valid) {
            punctuality.record(proposal.vote().validator(), state.view(), isEarly);
        }
        if (validation instanceof Voter.Validation.Valid) {
            // consensus.md, Notarize: the block is journaled before the vote, so that every notarized block survives on
            // the disks of a quorum.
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
            pacemaker.scheduleRecheck(early.delay());
        }
        return false;
    }

    private PublicKey leaderKey(ViewState state) {
        return epoch.set().get(epoch.leader(state.view())).key();
    }

    /** Returns the validators other than the leader that have voted for the proposal of a view. */
    private Signers supporters(ViewState state) {
        Vote leaders = state.proposal().orElseThrow().vote();
        return state.tally()
                .voters(leaders.subject())
                .without(Signers.none(epoch.set().size()).with(leaders.validator()));
    }

    private boolean awaitsAnotherVote(ViewState state) {
        // All honest validators may be waiting for each other, so nobody waits once finality is overdue.
        return wasted.needsAnotherVote(leaderKey(state))
                && TimeoutPolicy.backoffExponent(state.view(), highestFinalization()) == 0
                && hasNewBlock(state)
                && !state.proposal().orElseThrow().block().transactions().isEmpty()
                && supporters(state).count() == 0;
    }

    /**
     * Returns the work spent on the proposal of a view that has ended, if so few have voted for it that the others
     * could go on.
     */
    private long wastedWork(ViewState state) {
        if (!hasNewBlock(state) || state.blockCertificate().isPresent() || includesHonest(supporters(state))) {
            return 0;
        }
        return tree.executionWork(state.proposal().orElseThrow().block().id());
    }

    /** Returns whether a view has a proposal whose block its leader chose, and did not have to propose again. */
    private boolean hasNewBlock(ViewState state) {
        if (state.proposal().isEmpty()) {
            return false;
        }
        VoteSubject proposed = state.proposal().get().vote().subject();
        return !epoch.certifiedBlock(proposed.parentView()).equals(Optional.of(proposed.block()));
    }

    private boolean includesHonest(Signers validators) {
        return epoch.set().powerOf(validators).compareTo(epoch.set().total().toleratedByzantine()) > 0;
    }

    /** Gives up the current view if there is a reason to. Returns whether it has voted to nullify. */
    private boolean tryNullify() {
        ViewState state = epoch.view(epoch.current());
        Optional<NullifyReason> reason = Voter.nullifyReason(
                epoch, state, leader -> activity.isSilent(leader, state.view(), effects::mayReach), punctuality);
        if (reason.isEmpty()) {
            return false;
        }
        // The reason is recorded first, because this vote may complete the nullification that reports it.
        state.recordNullifyReason(reason.get());
        return cast(state, VoteSubject.nullify(epoch.round()));
    }

    private void castFinalize(ViewState state, Certificate notarization) {
        if (isActive() && !votingStopped && Voter.mayFinalize(epoch, state) && !isUncertain(state)) {
            cast(state, notarization.subject().as(VoteKind.FINALIZE));
        }
    }

    private boolean isUncertain(ViewState state) {
        // consensus.md, Before the first vote of a process: in these views a lost journal may have held a proposal or a
        // nullify vote, which a new proposal or a finalize vote would contradict.
        return !epoch.round(state.view()).isAfter(uncertainUpTo);
    }

    private boolean cast(ViewState state, VoteSubject subject) {
        if (epoch.self().isEmpty()) {
            return false;
        }
        requireMayCast(state, subject);
        // consensus.md, Signers: a remote signer may sign although its answer never arrives, so a vote counts as cast
        // from the moment it is requested.
        state.recordRequested(subject.kind());
        return requested(state, subject, effects.cast(subject, own -> keepOwn(state, own)));
    }

    private void requireMayCast(ViewState state, VoteSubject subject) {
        CoreInvariant.VOTES_ONLY_WHEN_ALLOWED.require(started && !votingStopped, subject);
        Voter.requireConsistent(epoch, state, subject);
    }

    /** Records whether the safety rules have allowed a vote, and returns {@code allowed}. */
    private boolean requested(ViewState state, VoteSubject subject, boolean allowed) {
        if (!allowed) {
            state.recordRefused(subject.kind());
        } else if (subject.kind() == VoteKind.NOTARIZE && !state.own().containsKey(VoteKind.NOTARIZE)) {
            // A remote signer has not answered yet. The block must not be evicted before it does.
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

    /**
     * Adds a verified vote to the tally of its view, and records the certificate if the vote completes a quorum.
     * Returns whether the vote was new.
     */
    private boolean count(Vote vote) {
        VoteSubject subject = vote.subject();
        proposer.voted(vote, now);
        if (!isInCurrentEpoch(subject.round()) || !epoch.admits(subject.view())) {
            return false;
        }
        ViewState state = epoch.view(subject.view());
        Optional<Evidence> found = state.tally().evidence(vote);
        VoteTally.Outcome outcome = state.tally().add(vote);
        activity.recordVerifiedVote(vote.validator(), subject.view());
        if (outcome instanceof VoteTally.Outcome.Duplicate || outcome instanceof VoteTally.Outcome.OverLimit) {
            return false;
        }
        equivocations.onCounted(epoch, state, vote, found);
        effects.counted(vote);
        if (subject.kind() == VoteKind.NOTARIZE
                && subject.round().equals(epoch.round())
                && vote.validator().equals(epoch.leader(subject.view()))) {
            proposer.sawProposal(now);
        }
        dirty |= proposals.adopt(epoch, state);
        dirty |= subject.round().equals(epoch.round()) && wasted.needsAnotherVote(leaderKey(state));
        if (outcome instanceof VoteTally.Outcome.Certified certified) {
            equivocations.onCertified(epoch, state, certified.certificate());
            record(certified.certificate());
        } else if (subject.kind() == VoteKind.NOTARIZE
                && !subject.view().isBefore(epoch.current())
                && !subject.view().isAfter(epoch.current().next())) {
            // Later views do not count, or one validator could have blocks downloaded for the whole window.
            requestProposal(state, vote);
        }
        return true;
    }

    /**
     * Requests what is missing of the proposal for which a validator has voted, since it may not reach this replica.
     */
    private void requestProposal(ViewState state, Vote vote) {
        VoteSubject subject = vote.subject();
        if (!state.tally().voters(VoteKind.NOTARIZE).contains(epoch.leader(state.view()))) {
            effects.requestProposal(subject.round(), vote.validator());
        }
        // consensus.md, Wanted blocks: a block that arrives by id is verified, so one vote is not enough to request it.
        if (!tree.holds(subject.block()) && isProposed(state, subject) && !effects.isFinal(subject.block())) {
            effects.requestBlock(subject.block(), Optional.of(vote.validator()));
        }
    }

    /**
     * Returns whether the leader has proposed a block: its own vote shows that, and so does the vote of an honest
     * validator.
     */
    private boolean isProposed(ViewState state, VoteSubject subject) {
        Signers voters = state.tally().voters(subject);
        return voters.contains(epoch.leader(state.view())) || includesHonest(voters);
    }

    /**
     * Records a certificate that was formed here or received, acts on it, and enters the view after it. Returns whether
     * the certificate was new and of use.
     */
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
        activity.recordActivity(certificate.signers(), view);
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

    /**
     * Tells the operator why a view has failed. Views that this replica only passes while it catches up are left out.
     */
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
        // consensus.md, Enter: a certificate of an earlier view may arrive late, and never leads back.
        if (!view.isAfter(epoch.current())) {
            return;
        }
        if (view.number() - epoch.current().number() > ConsensusConfig.SKIP_AFTER_VIEWS) {
            activity.trackFrom(view);
        }
        if (started) {
            epoch.known(epoch.current())
                    .filter(state -> state.view().isAfter(View.ZERO))
                    .ifPresent(state -> wasted.turnEnded(leaderKey(state), wastedWork(state)));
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

    /** Arms the timers of the view that was just entered, and tells its leader about pending transactions. */
    private void announce() {
        Round round = epoch.round();
        dirty = true;
        activity.onEntered(round.view(), now, epoch.parameters().delta());
        pacemaker.begin(epoch, highestFinalization(), parentWork(), now);

        if (effects.enter(round, epoch.leader(round.view()), entry, inFlight(), now)) {
            startTimers();
        } else if (hasTransactionsInFlight()) {
            pacemaker.awaitFinality();
        }
    }

    /**
     * Starts the timers of the view early, because a transaction is pending. Other validators do the same, so a leader
     * must now propose even if the transaction has expired since.
     */
    private void startTimers() {
        pacemaker.startTimers(now);
        if (epoch.leads(epoch.current())) {
            pacemaker.scheduleGraceEnd(now);
            dirty = true;
        }
    }

    /** Returns the view of the highest known finalization, whether its blocks are here or not. */
    public View highestFinalization() {
        return finalizer
                .target()
                .map(Certificate::view)
                .filter(view -> view.isAfter(epoch.finalized()))
                .orElse(epoch.finalized());
    }

    private boolean hasTransactionsInFlight() {
        return inFlight().stream().anyMatch(block -> !block.transactions().isEmpty());
    }

    private void addBlock(CheckedBlock checked) {
        if (checked.isOverLimits()) {
            // The body of such a block was not verified, so it is not kept. The header is enough to reject the proposal
            // once the leader's vote for it is here.
            epoch.open().forEach(state -> proposals.rejectIfProposed(epoch, state, checked));
            return;
        }
        if (tree.add(checked)) {
            dirty = true;
            epoch.open().forEach(state -> proposals.adopt(epoch, state));
        }
    }

    private boolean isInCurrentEpoch(Round round) {
        return round.epoch().equals(epoch.epoch());
    }

    /** Returns the notarized blocks of past views that are not final yet. */
    public List<Block> inFlight() {
        return epoch.open().stream()
                .filter(state -> state.view().isBefore(epoch.current()))
                .flatMap(state -> state.certificate(VoteKind.NOTARIZE).stream())
                .flatMap(notarization -> tree.get(notarization.subject().block()).stream())
                .toList();
    }

    // ---- queries

    /** Returns a read-only view of the state. */
    public ConsensusState state() {
        return new ConsensusState(epoch, tree, entry);
    }

    /**
     * Returns what this replica needs now (consensus.md, Needs). An item may be listed several times.
     *
     * @param behind whether a peer has shown a later round
     */
    public List<Need> needs(boolean behind) {
        if (!isActive() || config.hasReachedHalt(tree.head().height())) {
            return List.of();
        }
        List<Need> needs = new ArrayList<>(
                Needs.of(epoch, tree, effects::isFinal, finalizer.lowestAndHighest(), highestFinalization()));
        if (state().awaitsVotes()) {
            needs.add(new Need.OfRound(epoch.round(), Need.Part.VOTES));
        }
        if (behind) {
            needs.add(new Need.OfRound(epoch.round(), Need.Part.CERTIFICATE));
        }
        return needs;
    }

    /** Returns the time in which a quorum votes for an empty block of this replica, if that is known. */
    public Optional<Duration> roundTrip() {
        return proposer.roundTrip();
    }

    /** Returns the timeout of the current view, counted from the start of its timers. */
    public Duration viewTimer() {
        return pacemaker.viewTimer();
    }

    /** Returns whether a block is held: the finalized head, or one above it. */
    public boolean holds(BlockId id) {
        return tree.holds(id);
    }

    /** Returns whether a block above the finalized head is held, and all blocks between them. */
    public boolean holdsAllUpTo(BlockId id) {
        return !tree.path(id).blocks().isEmpty();
    }
}
