package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.List;

/**
 * Runs the timer of the current view (consensus.md, Timers and Idle). It records in the view when that has expired, and decides when a
 * leader stops waiting for a transaction. {@link Simplex} decides whether to give up a view whose time is over.
 *
 * <p>The timer counts one Delta after the other, so it needs no clock, and a change of the {@link Backoff} applies to it at once.
 */
final class Pacemaker {
    private enum Mode {
        /** The timer waits for the end of the block interval, a transaction or a nullify vote. */
        IDLE,
        /** It runs for as long as a transaction waits for the leader. */
        EARLY,
        /** It runs until it expires. */
        RUNNING
    }

    private final Context context;
    private final Effects effects;
    private final TransactionSource transactions;
    private final Finalizer finalizer;
    private final Backoff backoff = new Backoff();

    private Mode mode = Mode.IDLE;
    private BlockTime startedAt = BlockTime.EPOCH;
    private long elapsedDeltas;
    private boolean intervalOver;
    private boolean graceOver;
    private boolean recheckArmed;

    Pacemaker(Context context, Finalizer finalizer) {
        this.context = context;
        this.effects = context.ports().effects();
        this.transactions = context.ports().transactions();
        this.finalizer = finalizer;
    }

    /** Begins the current view, also after a restart, and repeats stale transactions to its leader. */
    void beginView() {
        EpochState epoch = context.epoch();
        backoff.onEntered(epoch);
        mode = Mode.IDLE;
        intervalOver = false;
        graceOver = false;
        recheckArmed = false;
        effects.arm(new Timer.Idle(epoch.round()), epoch.parameters().blockInterval());
        List<Block> inFlight = epoch.inFlight(context.tree());
        boolean isPending = transactions.enter(epoch.leader(epoch.current()), inFlight, context.now());
        if (epoch.leads(epoch.current()) && transactions.isReminded(epoch.round())) {
            onReminded();
        }
        if (context.ports().filter().decide(Heuristic.IDLE, isPending)) {
            startEarly();
        } else if (hasTransactions(inFlight)) {
            effects.arm(new Timer.FinalityOverdue(epoch.round()), delta().plus(delta()));
        }
    }

    private static boolean hasTransactions(List<Block> blocks) {
        return blocks.stream().anyMatch(block -> !block.transactions().isEmpty());
    }

    private Duration delta() {
        return context.epoch().parameters().delta();
    }

    // ---- the view timer

    boolean isIdle() {
        return mode == Mode.IDLE;
    }

    /** Starts the timer before the end of the block interval, because a transaction waits. */
    void startEarly() {
        if (isIdle()) {
            start(Mode.EARLY);
            if (context.epoch().leads(context.epoch().current())) {
                effects.arm(new Timer.Grace(context.epoch().round()), delta().dividedBy(2));
            }
        }
    }

    /**
     * Starts the timer if a validator has given up the view. This replica may have refused the transaction for which that one waits, and
     * a nullification may need its vote. No transaction pays for the leader's block, so the vote counts only as a reminder there.
     */
    void followNullify() {
        if (isIdle() && hasNullify()) {
            start(Mode.RUNNING);
            if (context.epoch().leads(context.epoch().current())) {
                onReminded();
            }
        }
    }

    private boolean hasNullify() {
        return context.view().tally().voters(VoteKind.NULLIFY).count() > 0;
    }

    private void start(Mode started) {
        mode = started;
        startedAt = context.now();
        elapsedDeltas = 0;
        armNextDelta();
    }

    private void armNextDelta() {
        EpochState epoch = context.epoch();
        effects.arm(
                elapsedDeltas + 1 < deltas() ? new Timer.Delta(epoch.round()) : new Timer.ViewEnd(epoch.round()),
                delta());
    }

    private long deltas() {
        EpochState epoch = context.epoch();
        return backoff.deltas(
                epoch, epoch.current().number() - finalizer.highest(epoch).number());
    }

    Duration viewTimer() {
        return Duration.ofNanos(delta().toNanos() * deltas());
    }

    /**
     * Returns whether less than half of the timer has passed, both since it started and since this leader began to build its block, which
     * may have been earlier. This asks the clock, because a long step delays the count.
     */
    boolean isInFirstHalf(BlockTime buildingBegan) {
        BlockTime since = isIdle() || startedAt.isAfter(buildingBegan) ? buildingBegan : startedAt;
        return since.plus(viewTimer().dividedBy(2)).isAfter(context.now());
    }

    /** Stops an early timer for which nothing waits any more, since the leader then rightly waits. Returns whether it has. */
    private boolean stopIfNothingWaits() {
        if (mode != Mode.EARLY || hasNullify()) {
            return false;
        }
        List<Block> inFlight = context.epoch().inFlight(context.tree());
        if (hasTransactions(inFlight) || transactions.isPending(inFlight, context.now())) {
            return false;
        }
        if (intervalOver) {
            start(Mode.RUNNING);
        } else {
            mode = Mode.IDLE;
        }
        return true;
    }

    /** The leader may lack or refuse the transaction that has started the timer. The timer of a full node costs no leader its turn. */
    private void remindLeader() {
        EpochState epoch = context.epoch();
        if (context.isValidator()
                && !epoch.leads(epoch.current())
                && !context.view().proposalSeen()) {
            transactions.remind(epoch.leader(epoch.current()), epoch.inFlight(context.tree()), context.now());
        }
    }

    /** If the view has timed out but only validators that may be faulty have voted to nullify it, the others were probably waiting to sign as well. */
    void onVotingResumed() {
        ViewState state = context.view();
        if (state.timedOut() && !context.epoch().includesHonest(state.tally().voters(VoteKind.NULLIFY))) {
            state.restartTimer();
            beginView();
        }
    }

    // ---- the backoff

    /**
     * Notes that this replica has given up a view, or holds its nullification. A longer timer would not have saved a view that has ended
     * in its first half. Whether this replica has skipped the leader must not matter: the leader chooses who does, and so could make the
     * backoffs differ.
     */
    void onLost(ViewState state) {
        if (state.isPastHalfTime()) {
            backoff.onLost(context.epoch(), context.epoch().round(state.view()));
        }
    }

    void onCommitted(Block block) {
        backoff.onFinal(context.epoch().set().get(block.header().proposer()).key());
    }

    // ---- the waits of a leader

    /**
     * Makes this leader propose before the timer of the validator that has reminded it expires. No transaction pays for that block, so
     * the wait is as long as a timer allows: the reminder has left after one Delta, and it, the proposal and the votes take one each.
     */
    void onReminded() {
        effects.arm(new Timer.Grace(context.epoch().round()), delta().multipliedBy(2));
    }

    /** Returns whether the leader should propose even an empty block. */
    boolean isUrgent() {
        return intervalOver || graceOver;
    }

    /** Schedules another attempt to propose or to vote. Only one such timer is armed at a time. */
    void scheduleRecheck(Duration delay) {
        if (!recheckArmed) {
            recheckArmed = true;
            effects.arm(new Timer.Recheck(context.epoch().round()), delay);
        }
    }

    // ---- timers that expire

    /** Records that a timer of the current view has expired. The rules then act on that. */
    void onTimer(Timer.OfRound timer) {
        context.view().recordExpiredTimer();
        switch (timer) {
            case Timer.Delta _ -> onDelta();
            case Timer.ViewEnd _ -> {
                if (!stopIfNothingWaits()) {
                    context.view().recordTimedOut();
                }
            }
            case Timer.Idle _ -> {
                intervalOver = true;
                if (isIdle()) {
                    start(Mode.RUNNING);
                }
            }
            case Timer.Grace _ -> graceOver = true;
            case Timer.FinalityOverdue _ -> {
                // A notarized block that is still not final may need a descendant to become so.
                if (hasTransactions(context.epoch().inFlight(context.tree()))) {
                    startEarly();
                }
            }
            case Timer.Recheck _ -> recheckArmed = false;
        }
    }

    private void onDelta() {
        if (stopIfNothingWaits()) {
            return;
        }
        if (++elapsedDeltas == 1) {
            remindLeader();
        }
        if (2 * elapsedDeltas >= deltas()) {
            context.view().recordHalfTime();
        }
        armNextDelta();
    }
}
