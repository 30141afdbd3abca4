package io.quorate.ledger;

import static io.quorate.ledger.Failure.Type.ACCOUNT;
import static io.quorate.ledger.Failure.Type.INSTANCE_ID;
import static io.quorate.ledger.Failure.Type.NUMBER;

import java.util.List;

/**
 * The cases of each {@link FailureCode}. The code, the number of the case and the types of its details are part of the
 * chain's format. The name of a constant and its sentence are not, and may change in any version.
 */
public enum FailureReason {
    MALFORMED_OPERATION(
            FailureCode.MALFORMED_OPERATION, 0, "the operation cannot be decoded, or a field is outside its limits"),
    EVIDENCE_NOT_ALONE(FailureCode.MALFORMED_OPERATION, 1, "evidence is alone in its transaction"),
    NOT_REGISTERED(FailureCode.NOT_REGISTERED, 0, "instance {} is not registered", INSTANCE_ID),
    NOT_INSTANCE_OWNER(FailureCode.NOT_OWNER, 0, "instance {} is registered by another key", INSTANCE_ID),
    NOT_OPENER(FailureCode.NOT_OWNER, 1, "the decision was opened by another sender"),
    NOT_KEY_OWNER(FailureCode.NOT_OWNER, 2, "the key belongs to the sender that first wrote it"),
    INSTANCE_TAKEN(FailureCode.INSTANCE_TAKEN, 0, "instance {} is registered by another key", INSTANCE_ID),
    INVALID_TOTAL(FailureCode.INVALID_TOTAL, 0, "totalInstances is from 1 to 1000, not {}", NUMBER),
    NO_SUCH_DECISION(FailureCode.NO_SUCH_DECISION, 0, "there is no decision on this topic"),
    OTHER_RULES(FailureCode.RULES_MISMATCH, 0, "there is a decision on this topic already, with other rules"),
    OTHER_TOTAL(FailureCode.RULES_MISMATCH, 1, "totalInstances was fixed at {}", NUMBER),
    BALLOT_IS_SECRET(FailureCode.RULES_MISMATCH, 2, "the ballot is secret: commit first, and reveal later"),
    BALLOT_IS_OPEN(FailureCode.RULES_MISMATCH, 3, "the ballot is open: cast the vote"),
    TOPIC_CLOSED(FailureCode.DECISION_CLOSED, 0, "there was a decision on this topic, and it is closed"),
    DECISION_CLOSED(FailureCode.DECISION_CLOSED, 1, "the decision is closed and takes no more votes"),
    ALREADY_OPENED(FailureCode.ALREADY_OPENED, 0, "there is such a decision on this topic already"),
    ALREADY_PRUNED(FailureCode.ALREADY_PRUNED, 0, "the decision's votes are dropped already"),
    DEADLINE_PASSED(FailureCode.DEADLINE_PASSED, 0, "the first deadline is not after the time of the block"),
    DECISION_STILL_OPEN(FailureCode.TOO_EARLY, 0, "the decision is not closed yet"),
    VOTES_RETAINED(FailureCode.TOO_EARLY, 1, "the votes are kept until block time {}", NUMBER),
    REVEAL_TOO_EARLY(FailureCode.TOO_EARLY, 2, "votes are revealed from the deadline of commits on"),
    UNJAIL_TOO_EARLY(FailureCode.TOO_EARLY, 3, "the sender was jailed in this epoch: wait for the next one"),
    TOO_LATE(FailureCode.TOO_LATE, 0, "the deadline of commits has passed"),
    NO_WEIGHT(FailureCode.NO_WEIGHT, 0, "the votes of all the instances listed weigh nothing"),
    WEIGHT_LIMIT(
            FailureCode.WEIGHT_LIMIT,
            0,
            "the instances listed weigh more than 2^62 together: an account counts once for each of its instances"),
    NOT_IN_ELECTORATE(
            FailureCode.NOT_IN_ELECTORATE, 0, "instance {} is not on the decision's list of electors", INSTANCE_ID),
    NO_COMMITMENT(FailureCode.NO_COMMITMENT, 0, "instance {} did not commit itself", INSTANCE_ID),
    ALREADY_VOTED(FailureCode.ALREADY_VOTED, 0, "instance {} has voted on this decision", INSTANCE_ID),
    ALREADY_COMMITTED(FailureCode.ALREADY_VOTED, 1, "instance {} has committed itself already", INSTANCE_ID),
    ALREADY_REVEALED(FailureCode.ALREADY_VOTED, 2, "instance {} has revealed its vote already", INSTANCE_ID),
    ELECTORATE_FULL(FailureCode.ELECTORATE_FULL, 0, "the first {} have committed themselves already", NUMBER),
    INVALID_REVEAL(
            FailureCode.INVALID_REVEAL,
            0,
            "the value and the nonce are not what instance {} committed itself to",
            INSTANCE_ID),
    NO_SUCH_KEY(FailureCode.NO_SUCH_KEY, 0, "the key has no value"),
    OTHER_VALUE(FailureCode.VALUE_MISMATCH, 0, "the key has another value than expected"),
    VALUE_ABSENT(FailureCode.VALUE_MISMATCH, 1, "the key has no value"),
    NO_STAKE_ACCOUNT(FailureCode.NOT_A_VALIDATOR, 0, "the sender's account has no stake"),
    VALIDATOR_LEFT(FailureCode.NOT_A_VALIDATOR, 1, "the sender has left"),
    NOT_A_VALIDATOR(FailureCode.NOT_A_VALIDATOR, 2, "the sender is no validator"),
    NOT_IN_VALIDATOR_SET(FailureCode.NOT_A_VALIDATOR, 3, "only validators of the current set grant stake"),
    SENDER_JAILED_FOR_GOOD(FailureCode.JAILED_FOR_GOOD, 0, "the sender equivocated and is jailed for good"),
    GRANTEE_JAILED_FOR_GOOD(FailureCode.JAILED_FOR_GOOD, 1, "the account is jailed for good"),
    JAILED(FailureCode.JAILED, 0, "the sender is jailed: it may ask to be let in again (Unjail)"),
    ACTIVATION_PENDING(FailureCode.CHANGE_PENDING, 0, "the sender waits in line for the end of the epoch"),
    ROTATION_PENDING(FailureCode.CHANGE_PENDING, 1, "the sender's key is about to be replaced"),
    ALREADY_A_VALIDATOR(FailureCode.ALREADY_A_VALIDATOR, 0, "the sender is a validator"),
    NOT_JAILED(FailureCode.NOT_JAILED, 0, "the sender is not jailed"),
    NO_STAKE(FailureCode.NO_STAKE, 0, "the sender has no stake left"),
    LINE_FULL(FailureCode.LINE_FULL, 0, "{} wait already: try again in the next epoch", NUMBER),
    KEY_TAKEN(FailureCode.KEY_TAKEN, 0, "the consensus key serves another validator, or served one"),
    NEW_KEY_TAKEN(FailureCode.KEY_TAKEN, 1, "the new key serves a validator, or served one"),
    INVALID_KEY(FailureCode.INVALID_KEY, 0, "the consensus key is no valid key of the chain's signature scheme"),
    INVALID_NEW_KEY(FailureCode.INVALID_KEY, 1, "the new key is no valid key of the chain's signature scheme"),
    INVALID_JOIN_PROOF(FailureCode.INVALID_PROOF, 0, "the consensus key did not sign to serve this account"),
    INVALID_ROTATION_PROOF(FailureCode.INVALID_PROOF, 1, "the old key and the new one did not both sign the rotation"),
    GRANT_MISMATCH(FailureCode.GRANT_MISMATCH, 0, "the grant of this id is of {} to {}", NUMBER, ACCOUNT),
    ALREADY_GRANTED(FailureCode.ALREADY_GRANTED, 0, "the grant is executed"),
    ALREADY_SIGNED(FailureCode.ALREADY_SIGNED, 0, "the sender has signed the grant"),
    STAKE_LIMIT(FailureCode.STAKE_LIMIT, 0, "all stake together would be above 2^61"),
    FUTURE_EVIDENCE(FailureCode.FUTURE_EVIDENCE, 0, "epoch {} has not begun", NUMBER),
    EVIDENCE_TOO_OLD(FailureCode.EVIDENCE_TOO_OLD, 0, "the evidence window has passed epoch {}", NUMBER),
    ALREADY_PUNISHED(FailureCode.ALREADY_PUNISHED, 0, "the fault is punished already"),
    UNKNOWN_ACCUSED(FailureCode.INVALID_EVIDENCE, 0, "there is no validator {} in the set of epoch {}", NUMBER, NUMBER),
    INVALID_EVIDENCE(FailureCode.INVALID_EVIDENCE, 1, "the evidence does not prove what it says"),
    TOO_MANY_INSTANCES(FailureCode.TOO_MANY_INSTANCES, 0, "a sender may hold at most {} instances", NUMBER),
    TOO_MANY_OPEN_DECISIONS(
            FailureCode.TOO_MANY_OPEN_DECISIONS, 0, "a sender may hold at most {} open decisions", NUMBER),
    TOO_MANY_KEYS(FailureCode.TOO_MANY_KEYS, 0, "a sender may hold at most {} keys", NUMBER),
    STATE_QUOTA_EXCEEDED(FailureCode.STATE_QUOTA_EXCEEDED, 0, "a sender may hold at most {} bytes of state", NUMBER),
    WORK_LIMIT_EXCEEDED(
            FailureCode.WORK_LIMIT_EXCEEDED,
            0,
            "the transaction needs more than {} units of work: split it into smaller transactions",
            NUMBER);

    private final FailureCode code;
    private final int number;
    private final String template;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Failure.Type> types;

    FailureReason(FailureCode code, int number, String template, Failure.Type... types) {
        this.code = code;
        this.number = number;
        this.template = template;
        this.types = List.of(types);
    }

    public FailureCode code() {
        return code;
    }

    /** Distinguishes the cases of one code. */
    int number() {
        return number;
    }

    /** The sentence, with a pair of braces for each detail. */
    String template() {
        return template;
    }

    List<Failure.Type> types() {
        return types;
    }

    /**
     * A failure for this reason.
     *
     * @throws IllegalArgumentException if the reason has details of other types
     */
    public Failure with(Failure.Detail... details) {
        return new Failure(this, List.of(details));
    }

    RefusedException refusal(Failure.Detail... details) {
        return new RefusedException(with(details));
    }
}
