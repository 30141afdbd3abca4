package io.quorate.modules.decisions;

import io.quorate.modules.proto.QuorumProto;

/** How votes are weighted. Weights are read when the decision opens. */
public enum Weighting {
    /** Each vote weighs 1. */
    EQUAL,
    /** The stake of the elector's member; without one, what genesis grants the elector's key. */
    STAKE,
    /** Like {@link #STAKE}, with the effective weight of the member's validator in place of its stake. */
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
