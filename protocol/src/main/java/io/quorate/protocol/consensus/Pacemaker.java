package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import java.time.Duration;
import java.util.TreeMap;

/**
 * Runs the timers of the current view, and decides whether its leader proposes an empty block instead of waiting. {@link
 * Voter} decides whether to give up a view whose time is over.
 */
final class Pacemaker {

    private final LatencyTracker latency;
    private final Effects effects;
    private final EmptyBlockRate emptyBlocks = new EmptyBlockRate();
    /**
     * For each validator, the round of its latest pass, by which it told this replica that transactions are pending.
     */
    private final TreeMap<ValidatorIndex, Round> forwarded = new TreeMap<>();

    private Duration blockInterval;
    private TimeoutPolicy policy;
    private TimeoutPolicy.Timeouts timeouts;
    /**
     * Whether this replica leads the view and knows of pending transactions. Other validators may then have started
     * their timers.
     */
    private boolean awaited;

    private boolean intervalOver;
    private boolean timersStarted;
    private boolean recheckArmed;

    Pacemaker(Parameters parameters, Effects effects) {
        this.blockInterval = parameters.blockInterval();
        this.policy = new TimeoutPolicy(parameters.delta());
        this.latency = new LatencyTracker(parameters.delta());
        this.effects = effects;
        this.timeouts = policy.timeouts(View.ZERO.next(), View.ZERO);
    }

    /**
     * Arms the timers of the current view, also after a restart. The argument {@code finalized} is the view of the
     * highest known finalization.
     */
    void begin(Round round, boolean leads, View finalized, BlockTime now) {
        // consensus.md, Timers and Idle: a leader without transactions waits for one block interval, so both timeouts
        // begin only after it.
        timeouts = new TimeoutPolicy(latency.delta()).timeouts(round.view(), finalized);
        latency.begin(round.view(), timeouts, now.plus(blockInterval));
        timersStarted = false;
        recheckArmed = false;
        effects.arm(new Timer.Leader(round), blockInterval.plus(timeouts.leader()));
        effects.arm(new Timer.ViewEnd(round), blockInterval.plus(timeouts.view()));
        intervalOver = false;
        awaited = leads && forwarded.containsValue(round);
        if (leads) {
            effects.arm(new Timer.Idle(round), blockInterval);
        }
    }

    /**
     * Starts the timers of the view now instead of after the block interval, because a transaction is pending. While
     * empty blocks come too fast, the leader is allowed to wait, so the timers then stay as they are.
     */
    void startTimers(Round round, BlockTime now) {
        boolean start = !timersStarted && emptyBlocks.allowsEarlyTimers();
        timersStarted = true;
        if (start) {
            latency.startEarly(round.view(), now);
            effects.arm(new Timer.Leader(round), timeouts.leader());
            effects.arm(new Timer.ViewEnd(round), timeouts.view());
        }
    }

    /** Returns the measure of message latency on which the timeouts are based. */
    LatencyTracker latency() {
        return latency;
    }

    /** Records a validator's pass for a round, which may not have begun here. */
    void onForwarded(ValidatorIndex validator, Round round) {
        // consensus.md, Idle: the sender may enter the view before its leader does, so the pass is kept until then.
        forwarded.merge(validator, round, (a, b) -> a.isAfter(b) ? a : b);
    }

    /**
     * Adopts the parameters of a new epoch. Only passes for its first view are kept, because validator indexes may have
     * changed.
     */
    void beginEpoch(Epoch epoch, Parameters parameters) {
        blockInterval = parameters.blockInterval();
        policy = new TimeoutPolicy(parameters.delta());
        Round first = new Round(epoch, View.ZERO.next());
        forwarded.values().removeIf(round -> !round.equals(first));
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
        return intervalOver || (awaited && emptyBlocks.allowsEarlyBlock());
    }

    /** Records that this leader has learned of pending transactions, here or at another validator. */
    void onAwaited() {
        awaited = true;
    }

    /** Records that this leader has waited for the whole block interval. */
    void onIntervalOver() {
        intervalOver = true;
    }

    /** Returns the measure of empty blocks, which must be told of each final block. */
    EmptyBlockRate emptyBlocks() {
        return emptyBlocks;
    }

    /**
     * Schedules another check of a proposal whose block time is ahead of the clock. Only one such timer is armed at a
     * time.
     */
    void scheduleRecheck(Round round, Duration delay) {
        if (!recheckArmed) {
            recheckArmed = true;
            effects.arm(new Timer.Recheck(round), delay);
        }
    }

    void onRecheck() {
        recheckArmed = false;
    }

    /** Schedules the retransmission of this round's messages. */
    void scheduleResend(Round round) {
        effects.arm(new Timer.Repeat(round), policy.retry());
    }
}
