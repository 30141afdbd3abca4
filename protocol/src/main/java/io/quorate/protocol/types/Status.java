package io.quorate.protocol.types;

import java.util.List;

/**
 * A summary of a replica's progress and connections. See network.md, Status.
 *
 * @param round its current round
 * @param finalizedHeight the highest finalized height that it can serve
 * @param finalizedRound the round of its highest finalization
 * @param connected the validators of the current set that it is directly connected to, itself included
 * @param minorityVotes its votes of past views for subjects that got no quorum; at most {@link #MAX_MINORITY_SUBJECTS}
 *     subjects
 */
public record Status(
        Round round,
        Height finalizedHeight,
        Round finalizedRound,
        Signers connected,
        List<VoteHoldings> minorityVotes) {

    /** Maximum length of {@link #minorityVotes}. */
    public static final int MAX_MINORITY_SUBJECTS = 24;

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if it is too long
     */
    public Status {

        minorityVotes = List.copyOf(minorityVotes);
        if (minorityVotes.size() > MAX_MINORITY_SUBJECTS) {
            throw new IllegalArgumentException(
                    "a status has at most " + MAX_MINORITY_SUBJECTS + " subjects without a quorum");
        }
    }

    /** A status without minority votes. */
    public Status(Round round, Height finalizedHeight, Round finalizedRound, Signers connected) {
        this(round, finalizedHeight, finalizedRound, connected, List.of());
    }

    /** The validators whose votes for a subject a replica holds. */
    public record VoteHoldings(VoteSubject subject, Signers voters) {}
}
