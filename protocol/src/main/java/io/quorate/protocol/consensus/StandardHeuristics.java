package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;

/** Answers the questions of {@link Heuristics} from what it has learnt about the leaders and the load. */
final class StandardHeuristics implements Heuristics {
    private static final Duration MAX_WAIT_FOR_TRANSACTIONS = Duration.ofMillis(40);

    private final Context context;
    private final Pacemaker pacemaker;
    private final HeuristicFilter filter;
    private ActivityTracker activity;

    /** When this replica last saw the leader of its current view propose. */
    private BlockTime lastProposalAt = BlockTime.EPOCH;

    StandardHeuristics(Context context, Pacemaker pacemaker) {
        this.context = context;
        this.pacemaker = pacemaker;
        this.filter = context.ports().filter();
        this.activity = new ActivityTracker(context.epoch().set());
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

    /** consensus.md, Nullify. */
    @Override
    public boolean givesUpLostView() {
        return filter.decide(Heuristic.NULLIFY_AT_ONCE, true);
    }

    /** consensus.md, Silent leaders. */
    @Override
    public boolean skipsLeader(ViewState state) {
        ValidatorIndex leader = context.epoch().leader(state.view());
        boolean isSilent = !state.proposalSeen()
                && activity.isSilent(leader, state.view(), context.ports().queries()::mayReach);
        return filter.decide(Heuristic.SILENT_LEADERS, isSilent);
    }

    // ---- what the answers rest on

    /** Returns the record of which validators vote. It is replaced when an epoch begins. */
    ActivityTracker activity() {
        return activity;
    }

    /** Carries over to the epoch that has just begun what was learnt up to the last view of the previous one. */
    void beginEpoch(View last) {
        activity = activity.inNextEpoch(context.epoch().set(), last);
    }

    void beforeEntering(View view) {
        EpochState epoch = context.epoch();
        if (view.number() - epoch.current().number() > ConsensusConfig.SKIP_AFTER_VIEWS) {
            activity.trackFrom(view);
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
}
