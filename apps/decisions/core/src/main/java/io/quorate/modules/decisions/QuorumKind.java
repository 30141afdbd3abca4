package io.quorate.modules.decisions;

import io.quorate.modules.proto.QuorumProto;

/** The condition for a result. */
public enum QuorumKind {
    /** More than half of the instances with weight have voted: the heaviest value wins, however light it is. */
    PLURALITY,
    /** One value has more than half of the electorate's weight: it wins. */
    MAJORITY,
    /** One value has two thirds of the electorate's weight: it wins. */
    SUPERMAJORITY,
    /** Enough groups of instances have each enough votes for one value: it wins. */
    GROUPS;

    QuorumProto.QuorumKind toProto() {
        return QuorumProto.QuorumKind.valueOf(name());
    }

    static QuorumKind of(QuorumProto.QuorumKind encoded) {
        if (encoded == QuorumProto.QuorumKind.UNRECOGNIZED) {
            throw new IllegalArgumentException("unknown quorum");
        }
        return valueOf(encoded.name());
    }
}
