package io.quorate.chain.staking;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;

/** The failures of the module "staking". If several apply, the result has the first. */
public final class StakingFailures {
    private static final FailureReasons ALL = new FailureReasons();

    public static final FailureReason WRONG_ROLE = ALL.add("WRONG_ROLE", 0, "only the member's {} key may send this");
    public static final FailureReason UNJAIL_TOO_EARLY =
            ALL.add("TOO_EARLY", 3, "the sender was jailed in this epoch: wait for the next one");
    public static final FailureReason NO_STAKE_ACCOUNT =
            ALL.add("NOT_A_VALIDATOR", 0, "the sender's account has no stake");
    public static final FailureReason VALIDATOR_LEFT = ALL.add("NOT_A_VALIDATOR", 1, "the sender has left");
    public static final FailureReason NOT_A_VALIDATOR = ALL.add("NOT_A_VALIDATOR", 2, "the sender is not a validator");

    public static final FailureReason SENDER_TOMBSTONED =
            ALL.add("TOMBSTONED", 0, "the sender's validator signed conflicting messages, and is jailed permanently");
    public static final FailureReason MEMBER_TOMBSTONED = ALL.add(
            "TOMBSTONED",
            1,
            "the validator of member {} is jailed permanently: admit a new member in its place (docs/operate/membership.md)");
    public static final FailureReason JAILED = ALL.add("JAILED", 0, "the sender is jailed: send Unjail first");
    public static final FailureReason ACTIVATION_PENDING =
            ALL.add("CHANGE_PENDING", 0, "the sender has a change in the activation queue until the epoch ends");
    public static final FailureReason ROTATION_PENDING =
            ALL.add("CHANGE_PENDING", 1, "the sender's key is about to be replaced");
    public static final FailureReason ALREADY_A_VALIDATOR =
            ALL.add("ALREADY_A_VALIDATOR", 0, "the sender is a validator");
    public static final FailureReason NOT_JAILED = ALL.add("NOT_JAILED", 0, "the sender is not jailed");
    public static final FailureReason RETURN_NEEDS_PROPOSAL =
            ALL.add("MEMBER_LEFT", 0, "the member has left: it may return once a proposal has set its stake");
    public static final FailureReason NO_STAKE = ALL.add("NO_STAKE", 0, "the sender has no stake left");
    public static final FailureReason ACTIVATION_QUEUE_FULL = ALL.add(
            "ACTIVATION_QUEUE_FULL", 0, "the activation queue is full with {} entries: retry in the next epoch");
    public static final FailureReason KEY_TAKEN =
            ALL.add("KEY_TAKEN", 0, "the consensus key belongs, or once belonged, to another validator");
    public static final FailureReason NEW_KEY_TAKEN =
            ALL.add("KEY_TAKEN", 1, "the new key belongs, or once belonged, to a validator");
    public static final FailureReason INVALID_KEY =
            ALL.add("INVALID_KEY", 0, "the consensus key is not valid in the chain's signature scheme");
    public static final FailureReason INVALID_NEW_KEY =
            ALL.add("INVALID_KEY", 1, "the new key is not valid in the chain's signature scheme");
    public static final FailureReason INVALID_JOIN_PROOF =
            ALL.add("INVALID_PROOF", 0, "the consensus key's proof of possession is invalid");
    public static final FailureReason INVALID_ROTATION_PROOF =
            ALL.add("INVALID_PROOF", 1, "the old key and the new one did not both sign the rotation");
    public static final FailureReason LAST_VALIDATOR = ALL.add("LAST_VALIDATOR", 0, "member {} has the last validator");
    public static final FailureReason STAKE_LIMIT =
            ALL.add("STAKE_LIMIT", 0, "the total stake and the power of the set together would exceed 2^61");

    private StakingFailures() {}

    public static List<FailureReason> all() {
        return ALL.toList();
    }
}
