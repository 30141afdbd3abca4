package io.quorate.simulator.scenario;

/** What the honest members of a chain decide and carry out. Members have the numbers of their nodes. */
public sealed interface Motion {
    /**
     * A node that is not in genesis is admitted with its power as stake, and joins the set. It must be the last node.
     */
    record Admit(int node) implements Motion {}

    /** A member is expelled. Its node keeps running. */
    record Expel(int node) implements Motion {}

    /** A member gets another stake. */
    record SetStake(int node, long stake) implements Motion {}

    /** A quorum replaces the owner key of a member. A thief has the old one. */
    record ReplaceOwner(int node) implements Motion {}

    /** A thief writes with an operator key of a member, until its owner revokes the key. */
    record RevokeKey(int node) implements Motion {}

    /**
     * A parameter is at one end of its range for at least an epoch, and then gets its first value again. The longest
     * epoch outlasts the run, so no motion may follow it.
     */
    record SetParameter(Parameter parameter, End end) implements Motion {}

    /**
     * The storage budget becomes small, and a member sends more failing transactions than it can pay for. The budget
     * gets its first value again while the member goes on.
     */
    record ExhaustBudget(int node, long bytes, long periodMillis) implements Motion {}

    /** An upgrade adds a module. One node gets it only some time after it has stopped for the lack of it. */
    record Upgrade(int lateNode, long lateMillis) implements Motion {}

    /** An upgrade to an unknown protocol version is scheduled, and then cancelled. */
    record CancelUpgrade() implements Motion {}

    /** A parameter of an epoch. */
    enum Parameter {
        DELTA,
        BLOCK_INTERVAL,
        EPOCH_DURATION,
        MAX_BLOCK_BYTES,
        MAX_BLOCK_TRANSACTIONS,
        MAX_BLOCK_OPERATIONS,
        EQUIVOCATION_PENALTY,
        INVALID_PROPOSAL_PENALTY
    }

    /** An end of a range. */
    enum End {
        LOWER,
        UPPER
    }
}
