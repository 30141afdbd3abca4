package io.quorate.protocol.types;

import java.util.Locale;

/** Why a validator gave up a view and voted to nullify it. See consensus.md, Nullify. */
public enum NullifyReason {
    LEADER_TIMEOUT("its proposal did not arrive in time"),
    VIEW_TIMEOUT("its proposal was not notarized in time"),
    INVALID_PROPOSAL("its proposal is invalid"),
    PROPOSAL_REJECTED("more than a third of the voting power did not vote for its proposal"),
    LEADER_INACTIVE("the leader has disconnected, or has been silent in the last views"),
    LEADER_CLOCK_AHEAD("the leader's clock is ahead"),
    /** This process had not given up the view, so it does not know the reason. A full node always reports this. */
    OTHER_VALIDATORS("a quorum gave up the view before this node did");

    private final String text;

    NullifyReason(String text) {
        this.text = text;
    }

    /** The reason as a clause for the log. Its "its" refers to the view. */
    public String text() {
        return text;
    }

    /** The value of the label in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
