package io.quorate.protocol.evidence;

import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * An offence that is punished once, however many proofs there are: all faults of one kind that a validator commits in
 * one epoch. See consensus.md, Evidence.
 */
public record Offence(Epoch epoch, ValidatorIndex validator, Misbehaviour misbehaviour) implements Comparable<Offence> {
    private static final Comparator<Offence> ORDER = Comparator.comparing(Offence::epoch)
            .thenComparing(Offence::validator)
            .thenComparing(Offence::misbehaviour);

    /** The offences that evidence proves: one for each accused validator, in set order. */
    public static List<Offence> of(Evidence evidence) {
        return evidence.accused().stream()
                .map(accused -> new Offence(evidence.round().epoch(), accused, evidence.misbehaviour()))
                .toList();
    }

    /**
     * Whether this offence is covered by {@code known}. Collusion covers equivocation, since it costs the whole stake.
     */
    public boolean isIn(Collection<Offence> known) {
        return known.contains(this)
                || (misbehaviour == Misbehaviour.EQUIVOCATION
                        && known.contains(new Offence(epoch, validator, Misbehaviour.COLLUSION)));
    }

    @Override
    public int compareTo(Offence other) {
        return ORDER.compare(this, other);
    }
}
