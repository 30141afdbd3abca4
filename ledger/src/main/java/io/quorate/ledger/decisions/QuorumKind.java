package io.quorate.ledger.decisions;

import io.quorate.chain.state.RecordReader;

/** The condition for a result. The codes are stored and never change. */
public enum QuorumKind {
    /** More than half of the instances have voted: the value with the most weight wins. */
    MAJORITY(1),
    /** One value has two thirds of the electorate's weight: it wins. */
    SUPERMAJORITY(2),
    /** Enough groups of instances have each enough votes for one value: it wins. */
    GROUPS(3);

    private final int code;

    QuorumKind(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    static QuorumKind readFrom(RecordReader in) {
        return in.coded("quorum", values(), QuorumKind::code);
    }
}
