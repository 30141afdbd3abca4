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
    /** Jailed for good. */
    JAILED_FOR_GOOD(6);

    private final int code;

    ValidatorStatus(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    /** Whether the account is excluded from the next set by a jailing. */
    public boolean isJailed() {
        return this == JAILED || this == JAILED_FOR_GOOD;
    }

    /** Whether the account waits in the queue to enter or leave the set. */
    public boolean isWaiting() {
        return this == JOINING || this == LEAVING || this == UNJAILING;
    }

    /** The display name. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
