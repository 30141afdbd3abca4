package io.quorate.chain.staking;

import java.util.Locale;

/** The status of an account with stake. The codes are stored and never change. */
public enum ValidatorStatus {
    /** Not in the validator set and free to join: never joined, or left. */
    OUT(0),
    /** Waits in the queue to join the set. */
    JOINING(1),
    /** In the set. */
    ACTIVE(2),
    /** In the set, waits in the queue to leave it. */
    LEAVING(3),
    /** Jailed: removed from the set at the end of the epoch, until it unjails. */
    JAILED(4),
    /** Was jailed, waits in the queue to return to the set. */
    UNJAILING(5),
    /** Jailed permanently, because the validator signed conflicting messages. */
    TOMBSTONED(6),
    /** Removed permanently, because a proposal expelled its member. */
    EXPELLED(7);

    private final int code;

    ValidatorStatus(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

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
