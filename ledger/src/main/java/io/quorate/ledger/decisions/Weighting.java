package io.quorate.ledger.decisions;

import io.quorate.chain.state.RecordReader;

/** How votes are weighted. Weights are read when the decision opens. The codes are stored and never change. */
public enum Weighting {
    /** Each vote weighs 1. */
    EQUAL(1),
    /** The instance's weight: the stake of its key's account, or what genesis grants the key, or 1. */
    STAKE(2),
    /** The effective weight of the validator whose account registered the instance; 0 if there is none. */
    EFFECTIVE(3);

    private final int code;

    Weighting(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    static Weighting readFrom(RecordReader in) {
        return in.coded("weighting", values(), Weighting::code);
    }
}
