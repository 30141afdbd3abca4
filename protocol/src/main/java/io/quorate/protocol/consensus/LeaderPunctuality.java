package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;

/**
 * Tracks which leaders propose <i>early</i> blocks, whose time is ahead of this replica's clock. A vote for such a
 * block is delayed, so a leader with a fast clock would otherwise slow down every view that it leads. See consensus.md,
 * Nullify.
 */
final class LeaderPunctuality {
    private final ValidatorSet set;
    /** For each validator, how many of its last proposals in a row were early when they were first validated. */
    private final int[] early;
    /** For each validator, the view of its last validated proposal; 0 if there was none. */
    private final long[] lastView;

    LeaderPunctuality(ValidatorSet set) {
        this.set = set;
        this.early = new int[set.size()];
        this.lastView = new long[set.size()];
    }

    /**
     * Records whether a proposal was early. An early proposal is validated again later, so only the first call in a
     * view counts.
     */
    void record(ValidatorIndex leader, View view, boolean isEarly) {
        int index = leader.number();
        if (lastView[index] != view.number()) {
            lastView[index] = view.number();
            early[index] = isEarly ? early[index] + 1 : 0;
        }
    }

    /**
     * Returns whether this proposal and the leader's previous one were early, while the proposals of a quorum were not.
     * Without that quorum, it may be this replica's own clock that is slow.
     */
    boolean hasFastClock(ValidatorIndex leader, View view, ValidatorIndex self) {
        if (lastView[leader.number()] != view.number() || early[leader.number()] < 2) {
            return false;
        }
        Signers punctual = Signers.none(set.size()).with(self);
        for (ValidatorIndex index : set.indexes()) {
            if (lastView[index.number()] > 0 && early[index.number()] == 0) {
                punctual = punctual.with(index);
            }
        }
        return set.isQuorum(punctual);
    }
}
