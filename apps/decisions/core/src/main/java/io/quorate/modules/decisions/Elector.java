package io.quorate.modules.decisions;

import io.quorate.modules.proto.QuorumProto;

/**
 * A listed instance that may vote on a decision.
 *
 * @param weight the weight of its vote, fixed when the decision opened; it may be 0
 * @param group the number of its group, from 1; 0 if there are no groups
 */
public record Elector(String instance, long weight, int group) {
    /** An elector of a decision without groups. */
    public Elector(String instance, long weight) {
        this(instance, weight, 0);
    }

    QuorumProto.Elector toProto() {
        return QuorumProto.Elector.newBuilder()
                .setInstance(instance)
                .setWeight(weight)
                .setGroup(group)
                .build();
    }

    static Elector of(QuorumProto.Elector stored) {
        return new Elector(stored.getInstance(), stored.getWeight(), stored.getGroup());
    }
}
