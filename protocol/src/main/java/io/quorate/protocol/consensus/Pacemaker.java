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
    /** For each validator, the latest round for which it forwarded transactions to this replica. */
    private final TreeMap<ValidatorIndex, Round> forwarded = new TreeMap<>();

    private Duration blockInterval;
    private TimeoutPolicy policy;
    private TimeoutPolicy.Timeouts timeouts;
    /** Whether this leader knows of pending transactions, so that validators may be waiting for its proposal. */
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
     * Begins the current view, also after a restart; {@code finalized} is the view of the highest known finalization.
     */
    void begin(Round round, boolean leads, View finalized, BlockTime now) {
        // consensus.md, Timers and Idle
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
     * Starts the view's timers now instead of after the block interval, since a transaction is pending. While empty blocks
     * come too fast the leader may wait, so the timers stay as they are.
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

    /** Measures message latency, on which the timeouts are based. */
    LatencyTracker latency() {
        return latency;
    }

    /** A validator forwarded transactions to this replica for a round, which may not have begun. */
    void onForwarded(ValidatorIndex validator, Round round) {
        // consensus.md, Idle: counts even if it arrives before the leader enters that view
        forwarded.merge(validator, round, (a, b) -> a.isAfter(b) ? a : b);
    }

    /** Begins an epoch: forgets which transactions were forwarded, except for the epoch's first view. */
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

    /** Whether {@link #startTimers} was called in this view. */
    boolean areTimersStarted() {
        return timersStarted;
    }

    /** Whether the leader should propose even an empty block. */
    boolean isUrgent() {
        return intervalOver || (awaited && emptyBlocks.allowsEarlyBlock());
    }

    /** Called when this leader learns that transactions are pending, here or at another validator. */
    void onAwaited() {
        awaited = true;
    }

    /** Called when this leader has waited for the block interval. */
    void onIntervalOver() {
        intervalOver = true;
    }

    /** The measure of empty blocks, which must be told of each final block. */
    EmptyBlockRate emptyBlocks() {
        return emptyBlocks;
    }

    /** Schedules another check of a proposal whose block time is ahead of the clock; one timer at a time. */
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
