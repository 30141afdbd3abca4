package io.quorate.protocol.types;

import io.quorate.crypto.signature.PublicKey;
import java.util.List;

/**
 * A validator's answer to a {@link HistoryQuery}: the votes of the asking validator that it holds, alone or as part of
 * a certificate.
 *
 * @param query the query that this answers
 * @param responder the key of the validator that answers
 * @param finalized the round of the responder's highest finalization; the responder holds no votes of this or earlier
 *     rounds
 * @param complete whether these are all votes above {@link HistoryQuery#above}; if not, more follow above the last one
 * @param votes lowest round first, at most {@link #MAX_VOTES}; the votes of one round are never split
 */
public record HistoryAnswer(
        HistoryQuery query, PublicKey responder, Round finalized, boolean complete, List<Vote> votes) {
    /** Maximum number of votes in one answer. */
    public static final int MAX_VOTES = 256;

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if it is too long, not in order, or empty though there are more votes
     */
    public HistoryAnswer {
        votes = List.copyOf(votes);
        if (votes.size() > MAX_VOTES) {
            throw new IllegalArgumentException("an answer holds at most " + MAX_VOTES + " votes");
        }
        Round last = query.above();
        for (Vote vote : votes) {
            if (last.isAfter(vote.subject().round()) || !vote.subject().round().isAfter(query.above())) {
                throw new IllegalArgumentException(
                        "the votes are not those above round " + query.above() + ", in order");
            }
            last = vote.subject().round();
        }
        if (votes.isEmpty() && !complete) {
            throw new IllegalArgumentException("an answer without votes is complete");
        }
    }

    /** The round up to which an incomplete answer holds all votes. */
    public Round upTo() {
        return votes.isEmpty() ? query.above() : votes.getLast().subject().round();
    }
}
