package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.ingress.CheckedProposal;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The consensus state machine. It takes verified messages, blocks and timers, and acts through {@link ConsensusPorts}. The rules of the
 * protocol are in {@link Simplex}, and the documentation of this package follows one view through them.
 *
 * <p>Each input method only records what has arrived, and then calls {@link #progress}, which applies the rules until none has anything
 * left to do. The rules therefore do not depend on the order in which messages arrive.
 *
 * <p>This class is not thread-safe: the replica's thread owns it. That thread calls {@link #beginStep} with the current time before the
 * inputs of a step.
 */
public final class Consensus {
    private final Context context;
    private final ConsensusPorts ports;
    private final Function<ValidatorSet, Optional<PublicKey>> keys;
    private final BlockTree tree;
    private final Finalizer finalizer;
    private final Pacemaker pacemaker;
    private final StandardHeuristics heuristics;
    private final HeuristicFallback fallback;
    private final Proposer proposer;
    private final OwnVotes ownVotes;
    private final Simplex simplex;
    private final VoteCounter counter;
    private final EquivocationDetector equivocations;
    private final ProposalAssembler proposals;
    private final EpochProofs proofs;
    private final LateVotes lateVotes;

    /** The finalization of the previous epoch's last block, if it is known. It is the entry certificate of view 1. */
    private Optional<Certificate> boundary;

    /** What {@link Needs} has derived since the last input. Most steps of a replica give consensus none. */
    private Optional<List<Need>> derivedNeeds = Optional.empty();

    /**
     * Creates the state machine at a finalized head. Call {@link #restore} for each entry of the journal, then {@link #start}.
     *
     * @param keys the key of this replica's votes in an epoch with a set, if it has one; called when an epoch begins
     * @param finalization the highest known finalization of the head or one of its ancestors, back to the previous epoch's last block
     */
    public Consensus(
            ConsensusConfig config,
            ConsensusPorts ports,
            MerkleState finalState,
            Function<ValidatorSet, Optional<PublicKey>> keys,
            EpochStart start,
            Block head,
            Optional<Certificate> finalization) {
        this.ports = ports;
        this.keys = keys;
        this.tree = new BlockTree(ports.application(), finalState, head, config.blockMemory(), ports.effects()::store);
        EpochState epoch = new EpochState(start, ports.queries().rules(), keys.apply(start.set()));
        this.context = new Context(config, ports, tree, epoch);
        this.finalizer = new Finalizer(config, tree, ports);
        this.pacemaker = new Pacemaker(context, finalizer);
        this.heuristics = new StandardHeuristics(context, pacemaker);
        this.fallback = new HeuristicFallback(context, finalizer, heuristics);
        this.equivocations = new EquivocationDetector(ports.effects());
        this.proposals = new ProposalAssembler(tree, ports, equivocations);
        this.proposer = new Proposer(context, fallback, pacemaker);
        this.ownVotes = new OwnVotes(context, this::count);
        ProposalValidator validator = new ProposalValidator(context, pacemaker, equivocations);
        this.simplex = new Simplex(context, fallback, proposer, validator, ownVotes, finalizer, new RuleListener());
        this.counter = new VoteCounter(context, simplex, proposer, heuristics, equivocations, proposals);
        this.proofs = new EpochProofs(ports.effects(), ports.queries());
        this.lateVotes = new LateVotes(context, equivocations, proofs, heuristics, proposer);
        this.boundary = finalization.filter(
                certificate -> start.epoch().isAfter(certificate.round().epoch()));
        proofs.begin(epoch);
        finalization
                .filter(certificate -> context.isInCurrentEpoch(certificate.round()))
                .ifPresent(certificate -> {
                    epoch.view(certificate.view()).recordCertificate(certificate);
                    epoch.finalize(certificate.view());
                    simplex.enter(certificate.view().next(), Optional.of(certificate));
                });
    }

    /**
     * Applies the rules until none of them changes anything. One rule can enable another: this replica's own vote may complete a
     * certificate, which begins a view that this replica leads. Finalization comes first, so that a new block builds on the latest final
     * state.
     *
     * <p>Every input calls this. The replica also calls it when a remote signer has returned a vote, and to continue a step that has
     * reached its limit of work.
     */
    public void progress() {
        derivedNeeds = Optional.empty();
        boolean again = true;
        while (again) {
            again = finalizeOne();
            // No vote is cast in a step that has reached its limit of work, because validating a proposal would execute
            // the very blocks that the step had no time to commit.
            if (ownVotes.mayVote() && !finalizer.isStepFull() && !context.hasReachedHalt()) {
                again |= simplex.tryPropose();
                again |= simplex.tryNotarize();
                again |= simplex.tryNullify();
            }
        }
        if (context.isStarted()) {
            pacemaker.followNullify();
        }
    }

    // ---- start

    /** Sets the time of the next step. */
    public void beginStep(BlockTime time) {
        context.beginStep(time);
        finalizer.beginStep();
    }

    /** Restores a certificate from the journal. This must be called before {@link #start}. */
    public void restore(Certificate certificate) {
        equivocations.onCertificate(context.epoch(), certificate);
        counter.record(certificate);
        progress();
    }

    /** Restores one of this replica's own votes from the journal. This must be called before {@link #start}. */
    public void restore(Vote vote) {
        if (context.isInCurrentEpoch(vote.subject().round())) {
            ownVotes.restore(vote);
        }
    }

    /** Restores a block from the journal. This must be called before {@link #start}. */
    public void restore(Block block) {
        tree.restore(block);
        progress();
    }

    /** Enters the highest view that the certificates allow, and sends the stored votes again. */
    public void start() {
        EpochState epoch = context.epoch();
        context.start();
        finalizer.limitSteps();
        if (!epoch.isSupported()) {
            simplex.enter(View.ZERO.next(), boundary);
            return;
        }
        if (epoch.current().number() == 0) {
            simplex.enter(View.ZERO.next(), boundary);
        } else {
            heuristics.activity().trackFrom(epoch.current());
            announce();
        }
        // consensus.md, Persist before send: the earlier process may have died between writing a vote and sending it.
        // The stored votes are therefore sent again, and nothing is signed a second time.
        List<ViewState> undecided = List.copyOf(epoch.undecided());
        undecided.forEach(state -> state.own().values().forEach(ports.effects()::resend));
        // This replica's own votes are counted only now. After a crash the journal may lack the certificate that its
        // last vote completed, and a validator that is a quorum by itself gets no other vote that could complete it.
        epoch.open().forEach(state -> List.copyOf(state.own().values()).forEach(this::count));
        for (ViewState state : undecided) {
            simplex.tryFinalize(state);
        }
        ownVotes.proposeAgain();
        progress();
    }

    // ---- this replica's key

    /**
     * Looks for this replica's key again, because a remote signer has connected. If the set names one of the signer's keys, this replica
     * is a validator from now on.
     */
    public void onKeys() {
        if (!context.isValidator()) {
            keys.apply(context.epoch().set()).ifPresent(context.epoch()::voteWith);
        }
    }

    /** Stops voting and proposing. The replica still follows the chain. */
    public void stopVoting() {
        ownVotes.stop();
    }

    /**
     * Treats votes of this replica's key as its own, although an earlier process or another node cast them. The replica then casts no
     * vote that contradicts one of them.
     */
    public void adopt(List<Vote> votes) {
        ownVotes.adopt(votes);
        progress();
    }

    /**
     * Resumes voting in the current view.
     *
     * @param uncertain the last round in which the replica neither proposes nor votes to finalize, because that could contradict a vote
     *     that its journal has lost
     */
    public void resumeVoting(Round uncertain) {
        ownVotes.resume(uncertain);
        pacemaker.onVotingResumed();
        List.copyOf(context.epoch().undecided()).forEach(simplex::tryFinalize);
        progress();
    }

    // ---- messages

    /** Handles a proposal whose leader's vote is verified. Returns whether that vote was new, so that the caller forwards it. */
    public boolean onProposal(Verified<CheckedProposal> verified) {
        EpochState epoch = context.epoch();
        BlockProposal proposal = verified.value().proposal();
        View view = proposal.round().view();
        if (!context.isInCurrentEpoch(proposal.round())) {
            equivocations.onVoteOfEndedEpoch(proposal.vote());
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
            proposals.addBlock(epoch, block);
        }
        boolean counted = counter.count(proposal.vote());
        equivocations.onProposal(epoch, state, proposal.vote(), block);
        if (block.isOverLimits()) {
            proposals.rejectOverLimits(state, proposal);
        }
        progress();
        return counted;
    }

    /** Handles a verified vote. Returns whether it was new, so that the caller forwards it. */
    public boolean onVote(Verified<Vote> verified) {
        Vote vote = verified.value();
        if (!context.isInCurrentEpoch(vote.subject().round())) {
            equivocations.onVoteOfEndedEpoch(vote);
        }
        boolean counted = counter.count(vote);
        progress();
        return counted;
    }

    private void count(Vote own) {
        counter.count(own);
    }

    /** Handles a verified certificate. Returns false if it is known or of no use. */
    public boolean onCertificate(Verified<Certificate> verified) {
        equivocations.onCertificate(context.epoch(), verified.value());
        proofs.consider(verified.value());
        boolean recorded = counter.record(verified.value());
        progress();
        return recorded;
    }

    /** Handles a block that this replica has requested. */
    public void onBlock(Verified<CheckedBlock> verified) {
        proposals.addBlock(context.epoch(), verified.value());
        progress();
    }

    /** Notes that a validator has requested transactions of a block. */
    public void onAsked(ValidatorIndex validator, BlockId block) {
        proposer.asked(validator, block);
    }

    /**
     * Handles new transactions, which this replica proposes if it leads.
     *
     * @param startsTimer whether one of them starts the timer of the view (consensus.md, Idle); asked only if that matters
     */
    public void onTransactions(BooleanSupplier startsTimer) {
        ViewState state = context.view();
        if (pacemaker.isIdle() || (context.epoch().leads(state.view()) && state.canSend(VoteKind.NOTARIZE))) {
            if (ports.filter().decide(Heuristic.IDLE, startsTimer.getAsBoolean())) {
                pacemaker.startEarly();
            }
            progress();
        }
    }

    /** Handles the first reminder of the current view, which this replica leads. */
    public void onReminded() {
        pacemaker.onReminded();
    }

    /**
     * Handles the loss of connections to validators, which this replica has seen or a peer has reported.
     *
     * @param witness the validator that has lost them; empty for a full node
     */
    public void onDisconnected(Signers validators, Optional<ValidatorIndex> witness) {
        for (ValidatorIndex validator : validators.indexes()) {
            witness.ifPresent(index -> heuristics
                    .activity()
                    .recordDisconnection(validator, index, context.epoch().current()));
        }
        progress();
    }

    // ---- timers

    /** Handles a timer of a round. Timers are never cancelled, so one that belongs to another round does nothing. */
    public void onTimer(Timer.OfRound timer) {
        if (timer.round().equals(context.epoch().round())) {
            pacemaker.onTimer(timer);
        }
        progress();
    }

    /** Does the periodic work, which is to improve epoch proofs. */
    public void onTick() {
        proofs.onTick();
    }

    // ---- views and epochs

    /** Passes on what the rules do to the parts that measure, time and report it. */
    private final class RuleListener implements Simplex.Listener {
        @Override
        public void beforeEntering(View view) {
            heuristics.beforeEntering(view);
        }

        @Override
        public void entered() {
            ViewState state = context.view();
            state.proposal()
                    .ifPresent(proposal -> tree.keep(proposal.block().id(), state.view(), BlockTree.Reason.PROPOSED));
            equivocations.onEntered(context.epoch());
            if (context.isActive()) {
                announce();
            }
        }

        @Override
        public void gaveUp(ViewState state) {
            pacemaker.onLost(state);
        }

        /** Counts the view as lost, and tells the operator why. Views that this replica only passes while it catches up are left out. */
        @Override
        public void nullified(ViewState state) {
            EpochState epoch = context.epoch();
            View view = state.view();
            if (!context.isStarted() || !epoch.admits(view)) {
                return;
            }
            pacemaker.onLost(state);
            if (!view.isAfter(epoch.current())) {
                ports.observer().nullified(epoch.round(view), epoch.leader(view), state.nullifyReason());
            }
        }
    }

    /** Arms the timer of the view that was just entered, and reports it. */
    private void announce() {
        EpochState epoch = context.epoch();
        heuristics
                .activity()
                .onEntered(epoch.current(), context.now(), epoch.parameters().delta());
        ports.observer().entered(epoch.round(), epoch.leader(epoch.current()), epoch.entry());
        pacemaker.beginView();
        fallback.update();
    }

    /** Applies one finalization whose blocks have arrived, and begins the next epoch if it ends this one. Returns whether there was one. */
    private boolean finalizeOne() {
        Finalizer.Applied applied = finalizer.applyOne(context.epoch(), pacemaker::onCommitted);
        if (applied.any()) {
            fallback.update();
        }
        applied.by().ifPresent(proofs::consider);
        applied.next().ifPresent(next -> beginEpoch(next, applied.by()));
        return applied.any();
    }

    /**
     * consensus.md, Epochs: the views, the leaders and the votes of an epoch mean nothing in the next, so all state but the block tree
     * and what the heuristics have learnt is replaced.
     */
    private void beginEpoch(EpochStart next, Optional<Certificate> by) {
        EpochState ended = context.epoch();
        CoreInvariant.EPOCH_FOLLOWS_LAST_BLOCK.require(
                next.epoch().equals(ended.epoch().next())
                        && next.block().equals(tree.head().id()),
                next.epoch());
        boundary = by;
        finalizer.clear();
        ended.end();
        equivocations.ended(ended);
        context.beginEpoch(new EpochState(next, ports.queries().rules(), keys.apply(next.set())));
        proofs.begin(context.epoch());
        tree.beginEpoch();
        heuristics.beginEpoch(ended.current());
        proposer.beginEpoch();
        // consensus.md, Persist before send: the journal may already hold votes of this epoch, if the signing history
        // was imported without the blocks. They are sent again like any stored vote.
        List<Vote> signed = ports.queries().signedIn(next.epoch());
        signed.forEach(ownVotes::restore);
        simplex.enter(View.ZERO.next(), by);
        if (context.isActive()) {
            signed.forEach(ports.effects()::resend);
            signed.forEach(this::count);
        }
    }

    // ---- queries

    /** Returns a read-only view of the state. */
    public ConsensusState state() {
        return new ConsensusState(context.epoch(), tree, finalizer, pacemaker);
    }

    /** Returns the part that judges votes whose subject has a certificate already. */
    public LateVotes lateVotes() {
        return lateVotes;
    }

    /**
     * Returns what this replica needs now (consensus.md, Needs). An item may be listed several times.
     *
     * @param behind whether a peer has shown a later round
     */
    public List<Need> needs(boolean behind) {
        if (!context.isActive() || context.hasReachedHalt()) {
            return List.of();
        }
        EpochState epoch = context.epoch();
        if (derivedNeeds.isEmpty()) {
            derivedNeeds = Optional.of(Needs.of(
                    epoch, tree, ports.queries()::isFinal, finalizer.lowestAndHighest(), finalizer.highest(epoch)));
        }
        List<Need> needs = new ArrayList<>(derivedNeeds.orElseThrow());
        Signers nobody = Signers.none(epoch.set().size());
        if (state().awaitsVotes()) {
            // Whoever has voted for a proposal holds it, and the resolver asks for nothing else of a view.
            Signers voters = context.view().tally().voters(VoteKind.NOTARIZE);
            boolean hasLeadersVote = voters.contains(epoch.leader(epoch.current()));
            needs.add(new Need.OfRound(epoch.round(), Need.Part.VOTES, hasLeadersVote ? nobody : voters));
        }
        if (behind) {
            needs.add(new Need.OfRound(epoch.round(), Need.Part.CERTIFICATE, nobody));
        }
        return needs;
    }

    /** Returns for how long some pending transaction has been overdue (consensus.md, Fallback); zero if none is. */
    public Duration starvedFor() {
        return fallback.starvedFor();
    }

    /** Returns the time in which a quorum votes for an empty block of this replica, if that is known. */
    public Optional<Duration> roundTrip() {
        return proposer.roundTrip();
    }
}
