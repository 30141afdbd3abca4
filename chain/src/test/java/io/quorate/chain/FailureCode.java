package io.quorate.chain;

/** The codes of the built-in modules and of staking, in the order of precedence that the tests demand. */
public enum FailureCode {
    /** The operation's bytes are not an operation, or a part of it is outside its limits. */
    MALFORMED_OPERATION,
    /** No instance of that id is registered. */
    NOT_REGISTERED,
    /** The instance, or the key of the store, belongs to another sender. */
    NOT_OWNER,
    /** {@code totalInstances} is not from 1 to 1,000. */
    INVALID_TOTAL,
    /** There is no decision on that topic. */
    NO_SUCH_DECISION,
    /**
     * The rules differ from those that the decision was opened with, or the operation belongs to the other kind of
     * ballot.
     */
    RULES_MISMATCH,
    /** The decision is closed. Takes precedence over {@link #ALREADY_VOTED}, since the votes may be pruned. */
    DECISION_CLOSED,
    /** There is a decision with these rules on that topic, and it is open. */
    ALREADY_OPENED,
    /** The votes of the decision were already dropped. */
    ALREADY_PRUNED,
    /** The operation opens a decision whose deadline is not after the time of the block. */
    DEADLINE_PASSED,
    /**
     * A reveal came before the deadline of commits; or a pruning came before the decision was closed for the retention
     * time; or an unjail came in the epoch of the jailing.
     */
    TOO_EARLY,
    /** A commitment came after the deadline of commits, but before that of reveals. */
    TOO_LATE,
    /** A listed instance has no weight. */
    NO_WEIGHT,
    /** Two listed instances have their weight from the same stake or grant. */
    SHARED_WEIGHT,

    /** The decision lists who may vote, and the instance is not among them. */
    NOT_IN_ELECTORATE,
    /** The instance has made no commitment in this decision. */
    NO_COMMITMENT,

    /** The instance has already voted, committed or revealed on this decision, for the same value or another. */
    ALREADY_VOTED,

    /** The open electorate is full: the maximum number of instances have committed. */
    ELECTORATE_FULL,
    /** The value and the nonce do not match the instance's commitment. */
    INVALID_REVEAL,

    /** The key of the store has no value. */
    NO_SUCH_KEY,
    /** The value of the key is not the expected one. */
    VALUE_MISMATCH,
    /** The sender has no stake, or is not a validator. */
    NOT_A_VALIDATOR,
    /** The sender is jailed for good. */
    TOMBSTONED,
    /** The sender is jailed and has to unjail first. */
    JAILED,
    /** The sender has a pending change: it waits in the queue, or its key is being rotated. */
    CHANGE_PENDING,
    /** The sender asks to join, but is a validator already. */
    ALREADY_A_VALIDATOR,
    /** The sender asks to be unjailed, but is not jailed. */
    NOT_JAILED,
    /** The member has left, and no proposal has set its stake since. */
    MEMBER_LEFT,
    /** The sender has no stake left. */
    NO_STAKE,
    /** The queue of validators that wait to join is full. */
    ACTIVATION_QUEUE_FULL,
    /** The consensus key belongs, or once belonged, to a validator. */
    KEY_TAKEN,
    /** The consensus key is not canonical or not of full order. */
    INVALID_KEY,
    /** A signature by a consensus key is invalid. */
    INVALID_PROOF,
    /** An owner request names no member. */
    UNKNOWN_MEMBER,
    /** The proposal was executed, or has failed. */
    PROPOSAL_CLOSED,
    /** The member has already approved the proposal. */
    ALREADY_APPROVED,
    /** The evidence is of an epoch that has not begun. */
    FUTURE_EVIDENCE,
    /** The evidence is older than the evidence window. */
    EVIDENCE_TOO_OLD,
    /** The fault was already punished, or the validator has no stake left to slash. */
    ALREADY_PUNISHED,
    /** The evidence does not prove the fault. */
    INVALID_EVIDENCE,
    /** The sender has the maximum number of open decisions. */
    TOO_MANY_OPEN_DECISIONS,
    /** The sender owns the maximum number of keys in the store. */
    TOO_MANY_KEYS,
    /** The sender's entries would exceed the maximum number of bytes of state. */
    STATE_QUOTA_EXCEEDED,
    /** The transaction needs more work than its limit. It ends at once, before any check that is still to come. */
    WORK_LIMIT_EXCEEDED
}
