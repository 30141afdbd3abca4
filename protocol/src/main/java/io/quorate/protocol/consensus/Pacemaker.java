package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs the timers of the current view, and decides whether its leader proposes an empty block instead of waiting.
 * {@link Voter} decides whether to give up a view whose time is over.
 */
final class Pacemaker {
    private final LatencyTracker latency;
    private final Effects effects;
    private final PassCredits passes = new PassCredits();
    private final ExecutionAllowance allowance = new ExecutionAllowance();

    private Duration blockInterval;
    private TimeoutPolicy policy;
    private TimeoutPolicy.Timeouts timeouts;
    private Round round = Round.GENESIS;
    private BlockTime enteredAt = BlockTime.EPOCH;
    /** The time from which the timers count. */
    private BlockTime startAt = BlockTime.EPOCH;

    private ValidatorIndex leader = new ValidatorIndex(0);
    private boolean lacksParent;

    private boolean graceArmed;
    private boolean graceOver;
    private boolean intervalOver;
    private boolean timersStarted;
    private boolean recheckArmed;
    private boolean isOvertime;

    Pacemaker(Parameters parameters, Effects effects) {
        this.blockInterval = parameters.blockInterval();
        this.policy = new TimeoutPolicy(parameters.delta());
        this.latency = new LatencyTracker(parameters.delta());
        this.effects = effects;
        this.timeouts = policy.timeouts(View.ZERO.next(), View.ZERO);
    }

    /**
     * Arms the timers of the current view, also after a restart.
     *
     * @param finalized the view of the highest known finalization
     * @param work the work of the previous view; empty if its block or an ancestor is missing
     */
    void begin(EpochState epoch, View finalized, Optional<ExecutionAllowance.Work> work, BlockTime now) {
        round = epoch.round();
        leader = epoch.leader(round.view());
        enteredAt = now;
        lacksParent = work.isEmpty();
        work.ifPresent(known -> allowance.add(known, policy.delta(), now));
        // consensus.md, Timers and Idle: a leader without transactions waits for one block interval, so both timeouts
        // begin only after it.
        startAt = now.plus(blockInterval);
        timeouts = new TimeoutPolicy(latency.delta()).timeouts(round.view(), finalized);
        latency.begin(round.view(), timeouts, startAt);
        timersStarted = false;
        isOvertime = false;
        recheckArmed = false;
        intervalOver = false;
        graceArmed = false;
        graceOver = false;
        armTimeouts(now);
        if (epoch.leads(round.view())) {
            effects.arm(new Timer.Idle(round), blockInterval);
            if (passes.isAwaited(round)) {
                scheduleGraceEnd(now);
            }
        }
    }

    /** Of several timers of one kind and round the earliest counts, so arming them again can only shorten the view. */
    private void armTimeouts(BlockTime now) {
        BlockTime from = BlockTime.max(
                startAt,
                lacksParent ? enteredAt.plus(ExecutionAllowance.max(policy.delta())) : allowance.endFor(leader));
        armAt(new Timer.Leader(round), from, timeouts.leader(), now);
        armAt(new Timer.ViewEnd(round), from, timeouts.view(), now);
    }

    private void armAt(Timer timer, BlockTime from, Duration length, BlockTime now) {
        Duration left = length.plusMillis(from.millis() - now.millis());
        effects.arm(timer, left.isNegative() ? Duration.ZERO : left);
    }

    /** Starts the timers of the view now instead of after the block interval, because a transaction is pending. */
    void startTimers(BlockTime now) {
        if (!timersStarted) {
            timersStarted = true;
            startAt = startAt.isAfter(now) ? now : startAt;
            latency.startEarly(round.view(), now);
            armTimeouts(now);
        }
    }

    /**
     * Returns whether the timers still allow for the largest block, because the block that the view was entered on is
     * missing.
     */
    boolean lacksParent() {
        return lacksParent;
    }

    /** Shortens the timers, because that block has arrived. */
    void onParent(ExecutionAllowance.Work work, BlockTime now) {
        lacksParent = false;
        allowance.add(work, policy.delta(), now);
        armTimeouts(now);
    }

    /** Returns the measure of message latency on which the timeouts are based. */
    LatencyTracker latency() {
        return latency;
    }

    /** Returns the passes, which must be refilled for each final block with transactions. */
    PassCredits passes() {
        return passes;
    }

    /** Adopts the validators and the parameters of a new epoch. */
    void beginEpoch(ValidatorSet set, Parameters parameters) {
        blockInterval = parameters.blockInterval();
        policy = new TimeoutPolicy(parameters.delta());
        passes.retain(set);
        latency.beginEpoch(parameters.delta());
    }

    Duration viewTimer() {
        return timeouts.view();
    }

    /** Returns whether {@link #startTimers} was called in this view. */
    boolean areTimersStarted() {
        return timersStarted;
    }

    /** Returns whether the leader should propose even an empty block. */
    boolean isUrgent() {
        return intervalOver || (graceOver && (timersStarted || passes.isAwaited(round)));
    }

    /** Records that this leader has proposed an empty block. */
    void onEmptyProposal() {
        if (intervalOver) {
            passes.refill();
        } else if (!timersStarted) {
            passes.charge(round);
        }
    }

    /** Arms the timer that ends the grace period of the view. Most views of an idle chain do not need it. */
    void scheduleGraceEnd(BlockTime now) {
        if (!graceArmed) {
            graceArmed = true;
            // consensus.md, Idle: a pass overtakes the admission of the transaction that came with it.
            long left = policy.grace().toMillis() - Math.max(0, now.millis() - enteredAt.millis());
            effects.arm(
                    new Timer.Grace(round),
                    Duration.ofMillis(Math.max(left, policy.grace().toMillis() / 4)));
        }
    }

    /** Arms the timer after which a notarized block of an earlier view should be final. */
    void awaitFinality() {
        effects.arm(new Timer.FinalityOverdue(round), policy.roundTrip());
    }

    /** Lets the view go on for a round trip after its timer has expired, once. */
    void beginOvertime() {
        if (!isOvertime) {
            isOvertime = true;
            effects.arm(new Timer.OvertimeEnd(round), policy.roundTrip());
        }
    }

    void onGraceOver() {
        graceOver = true;
    }

    /** Records that this leader has waited for the whole block interval. */
    void onIntervalOver() {
        intervalOver = true;
    }

    /**
     * Schedules another attempt to propose or to vote. Only one such timer is armed at a time.
     */
    void scheduleRecheck(Duration delay) {
        if (!recheckArmed) {
            recheckArmed = true;
            effects.arm(new Timer.Recheck(round), delay);
        }
    }

    void onRecheck() {
        recheckArmed = false;
    }
}
