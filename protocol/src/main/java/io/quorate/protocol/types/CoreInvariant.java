package io.quorate.protocol.types;

/**
 * The invariants that a replica asserts while it runs. The assertions are always on, and each costs a few comparisons.
 *
 * <p>A failed assertion is a bug in Quorate. It stops the node, because a validator that continues in a state which its
 * authors thought impossible may sign conflicting votes. For the same reason no assertion may depend on what a peer
 * sends: a peer could otherwise stop every node. Invalid input is reported as a {@link PeerFault} or a
 * {@link Rejection}.
 */
public enum CoreInvariant {
    VIEW_RISES("the current view only rises"),
    FINALIZED_VIEW_RISES("the finalized view never falls"),
    FLOOR_RISES("a compacted journal begins with a floor that is not below the previous one"),
    FINAL_BLOCK_EXTENDS_HEAD("a final block is the child of the previous final block"),
    EPOCH_FOLLOWS_LAST_BLOCK("an epoch begins on the last final block of the previous epoch"),
    VOTES_ONLY_WHEN_ALLOWED("a replica casts no vote before its start, or while it must not sign"),
    VOTES_IN_CURRENT_VIEW("a replica votes to notarize or nullify only in its current view"),
    FINALIZES_ONLY_NOTARIZED("a replica votes to finalize only a block whose notarization it holds"),
    NEVER_NULLIFIES_AND_FINALIZES("a replica never votes both to nullify and to finalize a view"),
    OWN_VOTE_IS_RECORDED("the safety rules know a replica's vote before the replica uses it"),
    NOTHING_IS_SENT_UNSYNCED("no message leaves before the journal entries that it depends on are durable");

    private final String statement;

    CoreInvariant(String statement) {
        this.statement = statement;
    }

    /**
     * Asserts this invariant.
     *
     * @param context what it was checked for, such as a view or a block; converted to text only on failure
     * @throws IllegalStateException if it does not hold
     */
    public void require(boolean holds, Object context) {
        if (!holds) {
            throw new IllegalStateException("the invariant " + this + " (" + statement + ") is violated: " + context
                    + ". This is a bug in Quorate: please report it with the log, and keep the base path");
        }
    }
}
