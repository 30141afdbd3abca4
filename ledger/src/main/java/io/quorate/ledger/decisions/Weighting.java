package io.quorate.ledger.decisions;

import io.quorate.ledger.proto.QuorumProto;

/** How votes are weighted. Weights are read when the decision opens. */
public enum Weighting {
    /** Each vote weighs 1. */
    EQUAL,
    /** The instance's weight: the stake of its key's account, or what genesis grants the key, or 1. */
    STAKE,
    /** The effective weight of the validator whose account registered the instance; 0 if there is none. */
    EFFECTIVE;

    QuorumProto.Weighting toProto() {
        return QuorumProto.Weighting.valueOf(name());
    }

    static Weighting of(QuorumProto.Weighting encoded) {
        if (encoded == QuorumProto.Weighting.UNRECOGNIZED) {
            throw new IllegalArgumentException("unknown weighting");
        }
        return valueOf(encoded.name());
    }
}
