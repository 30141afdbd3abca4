package io.quorate.protocol.types;

import java.util.List;

/**
 * A summary of a replica's progress and connections. See network.md, Status.
 *
 * @param round its current round
 * @param finalizedHeight the highest finalized height that it can serve
 * @param finalizedRound the round of its highest finalization
 * @param connected the validators of the current set that it is directly connected to, itself included
 * @param dissent its votes of past views for subjects that got no quorum; at most {@link #MAX_DISSENT} subjects
 */
public record Status(
        Round round, Height finalizedHeight, Round finalizedRound, Signers connected, List<VoteHoldings> dissent) {

    /** Maximum length of {@link #dissent}. */
    public static final int MAX_DISSENT = 24;

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if it is too long
     */
    public Status {

        dissent = List.copyOf(dissent);
        if (dissent.size() > MAX_DISSENT) {
            throw new IllegalArgumentException("a status has at most " + MAX_DISSENT + " subjects without a quorum");
        }
    }

    /** A status without dissent. */
    public Status(Round round, Height finalizedHeight, Round finalizedRound, Signers connected) {
        this(round, finalizedHeight, finalizedRound, connected, List.of());
    }

    /** The validators whose votes for a subject a replica holds. */
    public record VoteHoldings(Subject subject, Signers voters) {}
}
