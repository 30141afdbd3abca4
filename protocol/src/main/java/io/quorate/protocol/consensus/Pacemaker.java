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
    /** For each validator, the latest round for which it forwarded transactions to this replica. */
    private final TreeMap<ValidatorIndex, Round> forwarded = new TreeMap<>();

    private Duration blockInterval;
    private TimeoutPolicy policy;
    private TimeoutPolicy.Timeouts timeouts;
    private boolean urgent;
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
        urgent = leads && forwarded.containsValue(round);
        if (leads) {
            effects.arm(new Timer.Idle(round), blockInterval);
        }
    }

    /** Starts the view's timers now instead of after the block interval, since a transaction is pending. */
    void startTimers(Round round, BlockTime now) {
        if (!timersStarted) {
            timersStarted = true;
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

    /** Whether the view's timers were started early. */
    boolean areTimersStarted() {
        return timersStarted;
    }

    /** Whether the leader should propose even an empty block. */
    boolean isUrgent() {
        return urgent;
    }

    void makeUrgent() {
        urgent = true;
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
