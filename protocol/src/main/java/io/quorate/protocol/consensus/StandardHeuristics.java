package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.Optional;

/** Answers the questions of {@link Heuristics} from what it has learnt about the leaders and the load. */
final class StandardHeuristics implements Heuristics {
    private static final Duration MAX_WAIT_FOR_TRANSACTIONS = Duration.ofMillis(40);

    private final Context context;
    private final Pacemaker pacemaker;
    private final Finalizer finalizer;
    private final HeuristicFilter filter;
    private final WastedExecutions wasted;
    private ActivityTracker activity;
    private LeaderPunctuality punctuality;

    /** When this replica last saw the leader of its current view propose. */
    private BlockTime lastProposalAt = BlockTime.EPOCH;

    StandardHeuristics(Context context, Pacemaker pacemaker, Finalizer finalizer) {
        this.context = context;
        this.pacemaker = pacemaker;
        this.finalizer = finalizer;
        this.filter = context.ports().filter();
        this.wasted = new WastedExecutions(context);
        this.activity = new ActivityTracker(context.epoch().set());
        this.punctuality = new LeaderPunctuality(context.epoch().set());
    }

    // ---- answers

    /** consensus.md, Idle. */
    @Override
    public boolean waitsForATransaction() {
        return filter.decide(Heuristic.IDLE, !pacemaker.isUrgent());
    }

    /** consensus.md, When a leader proposes: the wait counts from the previous proposal, so it adds nothing to longer views. */
    @Override
    public boolean waitsForMoreTransactions(Block parent) {
        long most = Math.min(
                MAX_WAIT_FOR_TRANSACTIONS.toMillis(),
                context.epoch().parameters().delta().toMillis() / 5);
        long elapsed = context.now().millis() - lastProposalAt.millis();
        // The time that has elapsed is negative if the clock was set back.
        boolean waits = elapsed >= 0
                && elapsed < most
                && !pacemaker.isUrgent()
                && context.ports().transactions().expectsMore(context.tree().transactionCountAbove(parent.id()));
        if (waits) {
            pacemaker.scheduleRecheck(Duration.ofMillis(most - elapsed));
        }
        return filter.decide(Heuristic.MORE_TRANSACTIONS, waits);
    }

    /** It waits for the timer of a block whose time is ahead, or for another vote (consensus.md, Wanted blocks). */
    @Override
    public boolean waitsBeforeVoting(ViewState state) {
        // All honest validators may be waiting for each other, so none waits for a vote once finality is overdue.
        boolean waits = pacemaker.awaitsRecheck()
                || (wasted.awaitsAnotherVote(state)
                        && TimeoutPolicy.backoffExponent(state.view(), finalizer.highest(context.epoch())) == 0);
        return filter.decide(Heuristic.ANOTHER_VOTE, waits);
    }

    /** consensus.md, Nullify. */
    @Override
    public boolean givesUpLostView() {
        return filter.decide(Heuristic.NULLIFY_AT_ONCE, true);
    }

    /** consensus.md, Nullify. If several reasons apply, the one that tells the operator most is returned. */
    @Override
    public Optional<NullifyReason> reasonToGiveUp(ViewState state) {
        EpochState epoch = context.epoch();
        ValidatorIndex leader = epoch.leader(state.view());
        boolean isSilent = !state.proposalSeen()
                && activity.isSilent(leader, state.view(), context.ports().queries()::mayReach);
        if (filter.decide(Heuristic.SILENT_LEADERS, isSilent)) {
            return Optional.of(NullifyReason.LEADER_INACTIVE);
        }
        boolean isAhead = !state.sent(VoteKind.NOTARIZE)
                && punctuality.hasFastClock(leader, state.view(), epoch.self().orElseThrow());
        if (filter.decide(Heuristic.FAST_CLOCKS, isAhead)) {
            return Optional.of(NullifyReason.LEADER_CLOCK_AHEAD);
        }
        boolean isLate = state.leaderTimedOut() && !state.proposalSeen() && !state.mayHaveLongProposal(leader);
        if (filter.decide(Heuristic.LEADER_TIMER, isLate)) {
            return Optional.of(NullifyReason.LEADER_TIMEOUT);
        }
        return Optional.empty();
    }

    // ---- what the answers rest on

    /** Returns the record of which validators vote. It is replaced when an epoch begins. */
    ActivityTracker activity() {
        return activity;
    }

    /** Carries over to the epoch that has just begun what was learnt up to the last view of the previous one. */
    void beginEpoch(View last) {
        ValidatorSet set = context.epoch().set();
        activity = activity.inNextEpoch(set, last);
        punctuality = new LeaderPunctuality(set);
        wasted.retain(set);
    }

    void beforeEntering(View view) {
        EpochState epoch = context.epoch();
        if (view.number() - epoch.current().number() > ConsensusConfig.SKIP_AFTER_VIEWS) {
            activity.trackFrom(view);
        }
        if (context.isStarted() && epoch.current().isAfter(View.ZERO)) {
            epoch.known(epoch.current()).ifPresent(wasted::turnEnded);
        }
    }

    /** Notes a vote that was counted for the first time. */
    void onCounted(Vote vote) {
        VoteSubject subject = vote.subject();
        if (subject.kind() == VoteKind.NOTARIZE
                && subject.round().equals(context.epoch().round())
                && vote.validator().equals(context.epoch().leader(subject.view()))) {
            lastProposalAt = context.now();
        }
    }

    /** Notes whether the time of a proposed block was ahead of this replica's clock. */
    void onValidated(BlockProposal proposal, boolean isEarly) {
        punctuality.record(proposal.vote().validator(), proposal.round().view(), isEarly);
    }
}
