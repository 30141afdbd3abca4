package io.quorate.chain.staking;

import java.util.Locale;

/** The status of an account with stake. Each has the same name in {@code records.proto}. */
public enum ValidatorStatus {
    /** Not in the validator set and free to join: never joined, or left. */
    OUT,
    /** Waits in the queue to join the set. */
    JOINING,
    /** In the set. */
    ACTIVE,
    /** In the set, waits in the queue to leave it. */
    LEAVING,
    /** Jailed: removed from the set at the end of the epoch, until it unjails. */
    JAILED,
    /** Was jailed, waits in the queue to return to the set. */
    UNJAILING,
    /** Jailed permanently, because the validator signed conflicting messages. */
    TOMBSTONED,
    /** Removed permanently, because a proposal expelled its member. */
    EXPELLED;

    /** Whether the account is excluded from the next set by a jailing or an expulsion. */
    public boolean isJailed() {
        return this == JAILED || isPermanent();
    }

    /** Whether the account can never return to the set. */
    public boolean isPermanent() {
        return this == TOMBSTONED || this == EXPELLED;
    }

    /** Whether the account waits in the queue to enter or leave the set. */
    public boolean isWaiting() {
        return this == JOINING || this == LEAVING || this == UNJAILING;
    }

    /** The display name. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
