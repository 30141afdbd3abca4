package io.quorate.chain.slashing;

import io.quorate.protocol.types.ValidatorIndex;
import java.util.ArrayList;
import java.util.List;

/** The validators that were punished for one kind of fault in one epoch, in the order of their penalties. Immutable. */
public record Culprits(List<ValidatorIndex> members) {
    public static final Culprits NONE = new Culprits(List.of());

    public Culprits {
        members = List.copyOf(members);
    }

    /** The accused validators that have not been punished yet. */
    public List<ValidatorIndex> unslashed(List<ValidatorIndex> accused) {
        return accused.stream().filter(each -> !members.contains(each)).toList();
    }

    public Culprits with(List<ValidatorIndex> unslashed) {
        List<ValidatorIndex> more = new ArrayList<>(members);
        more.addAll(unslashed);
        return new Culprits(more);
    }
}
