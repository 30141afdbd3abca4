package io.quorate.node.health;

import io.quorate.chain.staking.ValidatorAccount;

/** Says what the chain has recorded of a validator, and above all why it is out of the set (validators.md, Change). */
public final class StandingText {
    private StandingText() {}

    /** The words that follow the validator's name. */
    public static String of(ValidatorAccount account) {
        return switch (account.status()) {
            case OUT ->
                account.keys().isEmpty() ? "has not asked to join the validator set" : "has left the validator set";
            case JOINING -> "waits to enter the validator set";
            case ACTIVE -> "is in the validator set";
            case LEAVING -> "has asked to leave the validator set";
            case JAILED -> "was slashed and jailed for an invalid proposal";
            case UNJAILING -> "was jailed, and waits to return to the validator set";
            case TOMBSTONED -> "was slashed and jailed permanently (tombstoned) for conflicting votes";
            case EXPELLED -> "was expelled by a proposal";
        };
    }
}
