package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import java.util.Optional;

/**
 * Tracks the view in which each validator was last heard from. A leader that is down would otherwise cost a full
 * timeout in every view that it leads; with this record its views are given up at once.
 */
final class ActivityTracker {
    /**
     * The number of views between two votes of a validator that are verified only as heartbeats. Two such intervals fit
     * into the time after which a leader counts as silent, so one heartbeat may be lost.
     */
    private static final int HEARTBEAT_INTERVAL_VIEWS = ConsensusConfig.SKIP_AFTER_VIEWS / 2;

    private final ValidatorSet set;
    private final long[] lastView;
    /**
     * For each validator, the latest view of which a vote was verified. Only verified votes are forwarded, so this is
     * the latest vote that peers can have heard through this replica.
     */
    private final long[] lastVerified;

    /**
     * The first view since which this replica has followed the chain without a gap. Views of earlier epochs are 0 or
     * less.
     */
    private long since = 1;

    ActivityTracker(ValidatorSet set) {
        this.set = set;
        this.lastView = new long[set.size()];
        this.lastVerified = new long[set.size()];
    }

    /**
     * Returns the tracker of the next epoch, whose view 1 takes the place of view {@code last}. A new key counts as
     * just heard.
     */
    ActivityTracker inNextEpoch(ValidatorSet nextSet, View last) {
        ActivityTracker next = new ActivityTracker(nextSet);
        long shift = last.number() - 1;
        next.since = since - shift;
        for (ValidatorIndex index : nextSet.indexes()) {
            Optional<ValidatorIndex> before = set.indexOf(nextSet.get(index).key());
            if (before.isPresent()) {
                next.lastView[index.number()] = lastView[before.get().number()] - shift;
                next.lastVerified[index.number()] =
                        Math.min(0, lastVerified[before.get().number()] - shift);
            }
        }
        return next;
    }

    void recordActivity(ValidatorIndex validator, View current) {
        if (set.contains(validator)) {
            lastView[validator.number()] = Math.max(lastView[validator.number()], current.number());
        }
    }

    /** Records a verified vote of view {@code of}, which shows that its author was alive in view {@code current}. */
    void recordVerifiedVote(ValidatorIndex validator, View of, View current) {
        recordActivity(validator, current);
        lastVerified[validator.number()] = Math.max(lastVerified[validator.number()], of.number());
    }

    /**
     * Returns whether a late vote should be verified only to show that its author is alive. That is due if the author's
     * last verified vote is so old that others may soon consider it silent. A replayed old vote is never due.
     */
    boolean isHeartbeatDue(ValidatorIndex validator, View of) {
        return set.contains(validator) && of.number() - lastVerified[validator.number()] >= HEARTBEAT_INTERVAL_VIEWS;
    }

    void recordActivity(Signers signers, View current) {
        for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
            recordActivity(new ValidatorIndex(i), current);
        }
    }

    /** Restarts the count at a view. This replica was absent before it, so it cannot tell who was silent then. */
    void trackFrom(View view) {
        since = view.number();
    }

    /**
     * Returns whether a leader was silent during the last views while a quorum was heard. If no quorum was heard, this
     * replica may be the one that is cut off. See consensus.md, Nullify.
     */
    boolean isSilent(ValidatorIndex leader, View current) {
        long from = current.number() - ConsensusConfig.SKIP_AFTER_VIEWS;
        if (from < since || lastView[leader.number()] >= from) {
            return false;
        }
        Signers active = Signers.none(set.size());
        for (int i = 0; i < lastView.length; i++) {
            if (lastView[i] >= from) {
                active = active.with(new ValidatorIndex(i));
            }
        }
        return set.isQuorum(active);
    }
}
