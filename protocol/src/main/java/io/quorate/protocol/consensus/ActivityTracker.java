package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the validators that have stopped. A leader that is down would otherwise cost a full timeout in every view that
 * it leads. See consensus.md, Silent leaders. Views of earlier epochs are numbered 0 or less here.
 */
final class ActivityTracker {
    /**
     * The number of views between two votes of a validator that are verified only as heartbeats. Two such intervals fit
     * into the views after which a leader counts as silent.
     */
    private static final int HEARTBEAT_INTERVAL_VIEWS = ConsensusConfig.SKIP_AFTER_VIEWS / 2;

    private record EnteredView(long view, BlockTime time) {}

    /** The validators that have lost their connection to one validator, and the view in which the first one did. */
    private record Disconnection(long view, Signers witnesses) {}

    private final ValidatorSet set;

    /** For each validator, the latest view in which it is known to have voted. */
    private final long[] lastView;

    /**
     * For each validator, the latest view of which a vote was verified. Only verified votes are forwarded, so this is
     * the latest vote that peers can have heard through this replica.
     */
    private final long[] lastVerified;

    private final Map<ValidatorIndex, Disconnection> disconnections = new TreeMap<>();

    /** The views whose votes may still be on their way, oldest first. When it is full, the newest is replaced. */
    private final Deque<EnteredView> recent = new ArrayDeque<>();

    /** The latest view whose votes have had the time to arrive. */
    private long overdue;

    ActivityTracker(ValidatorSet set) {
        this.set = set;
        this.lastView = new long[set.size()];
        this.lastVerified = new long[set.size()];
    }

    /**
     * Returns the tracker of the next epoch, whose view 1 takes the place of view {@code last}. A new key counts as
     * just heard. The recent views never become overdue, because their late votes are no longer recorded.
     */
    ActivityTracker inNextEpoch(ValidatorSet nextSet, View last) {
        ActivityTracker next = new ActivityTracker(nextSet);
        long shift = last.number() - 1;
        next.overdue = overdue - shift;
        for (ValidatorIndex index : nextSet.indexes()) {
            set.indexOf(nextSet.get(index).key()).ifPresent(before -> {
                next.lastView[index.number()] = Math.min(1, lastView[before.number()] - shift);
                next.lastVerified[index.number()] = Math.min(0, lastVerified[before.number()] - shift);
                Disconnection lost = disconnections.get(before);
                if (lost != null) {
                    next.disconnections.put(
                            index, new Disconnection(lost.view() - shift, nextSet.translate(lost.witnesses(), set)));
                }
            });
        }
        return next;
    }

    /** Records that this replica has entered a view. Another validator needs one Delta to follow, and its vote one. */
    void onEntered(View view, BlockTime now, Duration delta) {
        // The distance is absolute, so that a clock which was set back does not suspend the rule.
        while (!recent.isEmpty()
                && Math.abs(now.millis() - recent.getFirst().time().millis()) >= 2 * delta.toMillis()) {
            overdue = recent.removeFirst().view();
        }
        if (recent.size() == ConsensusConfig.WINDOW) {
            recent.removeLast();
        }
        recent.addLast(new EnteredView(view.number(), now));
    }

    /** Records a vote. However late or often it arrives, it shows only that its author was alive in the vote's view. */
    void recordActivity(ValidatorIndex validator, View of) {
        if (set.contains(validator)) {
            lastView[validator.number()] = Math.max(lastView[validator.number()], of.number());
            // The last votes of a validator that has stopped may be a few views ahead of this replica.
            Disconnection lost = disconnections.get(validator);
            if (lost != null && of.number() > lost.view() + HEARTBEAT_INTERVAL_VIEWS) {
                disconnections.remove(validator);
            }
        }
    }

    void recordActivity(Signers signers, View of) {
        for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
            recordActivity(new ValidatorIndex(i), of);
        }
    }

    void recordVerifiedVote(ValidatorIndex validator, View of) {
        recordActivity(validator, of);
        lastVerified[validator.number()] = Math.max(lastVerified[validator.number()], of.number());
    }

    /** Records that a witness has lost its connection to a validator, or says so. */
    void recordDisconnection(ValidatorIndex validator, ValidatorIndex witness, View current) {
        Disconnection lost =
                disconnections.getOrDefault(validator, new Disconnection(current.number(), Signers.none(set.size())));
        disconnections.put(
                validator, new Disconnection(lost.view(), lost.witnesses().with(witness)));
    }

    /**
     * Returns whether a late vote should be verified only to show that its author is alive. That is due if the author's
     * last verified vote is so old that others may soon consider it silent. A replayed old vote is never due.
     */
    boolean isHeartbeatDue(ValidatorIndex validator, View of) {
        return set.contains(validator) && of.number() - lastVerified[validator.number()] >= HEARTBEAT_INTERVAL_VIEWS;
    }

    /** Restarts the count at a view. This replica was absent before it, so it cannot tell who was silent then. */
    void trackFrom(View view) {
        Arrays.setAll(lastView, index -> Math.max(lastView[index], view.number() - 1));
    }

    /**
     * Returns whether a leader is not worth waiting for.
     *
     * @param reachable whether this replica or one of its peers may be connected to a validator
     */
    boolean isSilent(ValidatorIndex leader, View current, Predicate<ValidatorIndex> reachable) {
        Disconnection lost = disconnections.get(leader);
        return hasStoppedVoting(leader, current)
                || (lost != null && set.isQuorum(lost.witnesses()) && !reachable.test(leader));
    }

    private boolean hasStoppedVoting(ValidatorIndex leader, View current) {
        long from = current.number() - ConsensusConfig.SKIP_AFTER_VIEWS;
        long last = lastView[leader.number()];
        if (last >= from || last + HEARTBEAT_INTERVAL_VIEWS >= overdue) {
            return false;
        }
        // If no quorum was heard, this replica may be the one that is cut off.
        Signers active = Signers.none(set.size());
        for (int i = 0; i < lastView.length; i++) {
            if (lastView[i] >= from) {
                active = active.with(new ValidatorIndex(i));
            }
        }
        return set.isQuorum(active);
    }
}
