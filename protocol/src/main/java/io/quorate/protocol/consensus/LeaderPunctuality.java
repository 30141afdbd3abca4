package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;

/**
 * Tracks which leaders propose blocks whose time is ahead of this replica's clock, so that nobody waits for a fast clock
 * again and again. See consensus.md, Nullify.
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

    /** Called each time a leader's proposal is validated. Only the first call in a view counts. */
    void record(ValidatorIndex leader, View view, boolean isEarly) {
        int index = leader.number();
        if (lastView[index] != view.number()) {
            lastView[index] = view.number();
            early[index] = isEarly ? early[index] + 1 : 0;
        }
    }

    /**
     * Whether the leader's proposal in this view is early, like its last one, while those of a quorum were not. Without
     * that quorum, this replica's own clock may be slow.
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
