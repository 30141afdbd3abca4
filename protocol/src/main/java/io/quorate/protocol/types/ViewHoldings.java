package io.quorate.protocol.types;

import io.quorate.protocol.types.Status.VoteHoldings;
import java.util.List;

/**
 * What a replica holds of one view of its current epoch, for monitoring.
 *
 * @param view the view
 * @param notarized whether it holds the notarization
 * @param nullified whether it holds the nullification
 * @param finalized whether it holds the finalization
 * @param hasBlock whether it holds the notarized block's body
 * @param votes the votes it holds, by subject; at most {@link #MAX_VOTES}
 */
public record ViewHoldings(
        View view,
        boolean notarized,
        boolean nullified,
        boolean finalized,
        boolean hasBlock,
        List<VoteHoldings> votes) {
    /** Maximum number of subjects: two for each of the three kinds of vote. */
    public static final int MAX_VOTES = 6;

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if it is too long
     */
    public ViewHoldings {
        votes = List.copyOf(votes);
        if (votes.size() > MAX_VOTES) {
            throw new IllegalArgumentException("a view lists at most " + MAX_VOTES + " subjects");
        }
    }
}
