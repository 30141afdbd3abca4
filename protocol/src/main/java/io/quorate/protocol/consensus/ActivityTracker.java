package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;

/** Tracks the view in which each validator was last active, so that the views of a dead leader are skipped at once. */
final class ActivityTracker {
    /** Views between two votes that are verified as heartbeats. Two fit into the skip threshold, in case one is lost. */
    private static final int HEARTBEAT_INTERVAL_VIEWS = ConsensusConfig.SKIP_AFTER_VIEWS / 2;

    private final ValidatorSet set;
    private final long[] lastView;
    /**
     * For each validator, the latest view with a verified vote. Verified votes are forwarded to peers that may need
     * them.
     */
    private final long[] lastVerified;

    /** The first view in which this replica was listening all the time. */
    private View since = View.ZERO.next();

    ActivityTracker(ValidatorSet set) {
        this.set = set;
        this.lastView = new long[set.size()];
        this.lastVerified = new long[set.size()];
    }

    void recordActivity(ValidatorIndex validator, View current) {
        if (set.contains(validator)) {
            lastView[validator.number()] = Math.max(lastView[validator.number()], current.number());
        }
    }

    /** Called when a vote of view {@code of} was verified. */
    void recordVerifiedVote(ValidatorIndex validator, View of, View current) {
        recordActivity(validator, current);
        lastVerified[validator.number()] = Math.max(lastVerified[validator.number()], of.number());
    }

    /**
     * Whether to verify a vote only as a sign that its author is alive. This is so if the last verified vote is so old
     * that others may soon consider the author silent. Repeated old votes never qualify.
     */
    boolean isHeartbeatDue(ValidatorIndex validator, View of) {
        return set.contains(validator) && of.number() - lastVerified[validator.number()] >= HEARTBEAT_INTERVAL_VIEWS;
    }

    void recordActivity(Signers signers, View current) {
        for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
            recordActivity(new ValidatorIndex(i), current);
        }
    }

    /** Called when this replica joins at a view: silence in earlier views does not count. */
    void trackFrom(View view) {
        since = view;
    }

    /** Whether a leader was silent during the last views while a quorum was active. See consensus.md, Nullify. */
    boolean isSilent(ValidatorIndex leader, View current) {
        long from = current.number() - ConsensusConfig.SKIP_AFTER_VIEWS;
        if (from < since.number() || lastView[leader.number()] >= from) {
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
