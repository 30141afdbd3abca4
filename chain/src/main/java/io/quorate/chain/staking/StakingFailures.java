package io.quorate.chain.staking;

import io.quorate.chain.module.FailureReason;
import java.util.ArrayList;
import java.util.List;

/** The failures of the module "staking". If several apply, the result has the first. */
public final class StakingFailures {
    private static final List<FailureReason> ALL = new ArrayList<>();

    public static final FailureReason WRONG_ROLE = reason("WRONG_ROLE", 0, "only the member's {} key may send this");
    public static final FailureReason UNJAIL_TOO_EARLY =
            reason("TOO_EARLY", 3, "the sender was jailed in this epoch: wait for the next one");
    public static final FailureReason NO_STAKE_ACCOUNT =
            reason("NOT_A_VALIDATOR", 0, "the sender's account has no stake");
    public static final FailureReason VALIDATOR_LEFT = reason("NOT_A_VALIDATOR", 1, "the sender has left");
    public static final FailureReason NOT_A_VALIDATOR = reason("NOT_A_VALIDATOR", 2, "the sender is not a validator");

    public static final FailureReason SENDER_TOMBSTONED =
            reason("TOMBSTONED", 0, "the sender's validator signed conflicting messages, and is jailed permanently");
    public static final FailureReason MEMBER_TOMBSTONED =
            reason("TOMBSTONED", 1, "the validator of member {} is jailed permanently");
    public static final FailureReason JAILED = reason("JAILED", 0, "the sender is jailed: send Unjail first");
    public static final FailureReason ACTIVATION_PENDING =
            reason("CHANGE_PENDING", 0, "the sender has a change in the activation queue until the epoch ends");
    public static final FailureReason ROTATION_PENDING =
            reason("CHANGE_PENDING", 1, "the sender's key is about to be replaced");
    public static final FailureReason ALREADY_A_VALIDATOR =
            reason("ALREADY_A_VALIDATOR", 0, "the sender is a validator");
    public static final FailureReason NOT_JAILED = reason("NOT_JAILED", 0, "the sender is not jailed");
    public static final FailureReason RETURN_NEEDS_PROPOSAL =
            reason("MEMBER_LEFT", 0, "the member has left: it may return once a proposal has set its stake");
    public static final FailureReason NO_STAKE = reason("NO_STAKE", 0, "the sender has no stake left");
    public static final FailureReason ACTIVATION_QUEUE_FULL =
            reason("ACTIVATION_QUEUE_FULL", 0, "the activation queue is full with {} entries: retry in the next epoch");
    public static final FailureReason KEY_TAKEN =
            reason("KEY_TAKEN", 0, "the consensus key belongs, or once belonged, to another validator");
    public static final FailureReason NEW_KEY_TAKEN =
            reason("KEY_TAKEN", 1, "the new key belongs, or once belonged, to a validator");
    public static final FailureReason INVALID_KEY =
            reason("INVALID_KEY", 0, "the consensus key is not valid in the chain's signature scheme");
    public static final FailureReason INVALID_NEW_KEY =
            reason("INVALID_KEY", 1, "the new key is not valid in the chain's signature scheme");
    public static final FailureReason INVALID_JOIN_PROOF =
            reason("INVALID_PROOF", 0, "the consensus key's proof of possession is invalid");
    public static final FailureReason INVALID_ROTATION_PROOF =
            reason("INVALID_PROOF", 1, "the old key and the new one did not both sign the rotation");
    public static final FailureReason LAST_VALIDATOR = reason("LAST_VALIDATOR", 0, "member {} has the last validator");
    public static final FailureReason STAKE_LIMIT =
            reason("STAKE_LIMIT", 0, "the total stake and the power of the set together would exceed 2^61");

    private StakingFailures() {}

    private static FailureReason reason(String code, int variant, String template) {
        FailureReason reason = new FailureReason(code, variant, template);
        ALL.add(reason);
        return reason;
    }

    public static List<FailureReason> all() {
        return List.copyOf(ALL);
    }
}
