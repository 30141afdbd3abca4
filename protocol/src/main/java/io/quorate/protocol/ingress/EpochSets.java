package io.quorate.protocol.ingress;

import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The known validator sets and block limits, by epoch. Immutable: the replica publishes a new instance when an epoch
 * begins.
 *
 * <p>Consecutive past epochs whose members have the same keys and powers share one set, so the leader weights of past
 * epochs may be wrong. With this, all sets of the evidence window usually fit into the limits.
 */
public final class EpochSets {
    /**
     * The maximum number of epochs, which covers two evidence windows if an epoch lasts 20 s. Older epochs are dropped.
     */
    public static final int MAX_EPOCHS = 8_192;

    /**
     * The maximum number of validators in all sets, with shared sets counted once. They take about 20 MB. Older sets
     * are dropped.
     */
    static final int MAX_MEMBERS = 100_000;

    private final NavigableMap<Epoch, ValidatorSet> sets;

    private final NavigableMap<Epoch, BlockLimits> limits;

    private EpochSets(NavigableMap<Epoch, ValidatorSet> sets, NavigableMap<Epoch, BlockLimits> limits) {
        this.sets = sets;
        this.limits = limits;
    }

    /**
     * Returns the sets of one epoch whose block limits are unknown, as in offline verification. A block is then over
     * the limits only if no chain allows it.
     */
    public static EpochSets of(Epoch epoch, ValidatorSet set) {
        return of(epoch, set, Parameters.MAX_LIMITS);
    }

    /** Returns the sets of one epoch with its block limits. */
    public static EpochSets of(Epoch epoch, ValidatorSet set, BlockLimits limits) {
        return new EpochSets(
                new TreeMap<>(Collections.singletonMap(epoch, set)),
                new TreeMap<>(Collections.singletonMap(epoch, limits)));
    }

    /** Returns these sets and one more. Beyond the limits the oldest sets are dropped, but at least two are kept. */
    public EpochSets with(Epoch epoch, ValidatorSet set, BlockLimits blockLimits) {
        TreeMap<Epoch, ValidatorSet> copy = new TreeMap<>(sets);
        copy.put(epoch, set);
        long members = share(copy);
        while (copy.size() > 2 && (copy.size() > MAX_EPOCHS || members > MAX_MEMBERS)) {
            ValidatorSet evicted = copy.pollFirstEntry().getValue();
            members -= haveSameMembers(copy.firstEntry().getValue(), evicted) ? 0 : evicted.size();
        }
        TreeMap<Epoch, BlockLimits> kept = new TreeMap<>(limits);
        kept.put(epoch, blockLimits);
        kept.headMap(copy.firstKey()).clear();
        return new EpochSets(copy, kept);
    }

    /** Lets consecutive past epochs with the same members share one set. Returns the total number of members. */
    private static long share(NavigableMap<Epoch, ValidatorSet> sets) {
        long members = sets.lastEntry().getValue().size();
        Optional<ValidatorSet> before = Optional.empty();
        for (Map.Entry<Epoch, ValidatorSet> entry :
                sets.headMap(sets.lastKey(), false).entrySet()) {
            ValidatorSet set = entry.getValue();
            if (before.isPresent() && haveSameMembers(before.get(), set)) {
                entry.setValue(before.get());
            } else {
                before = Optional.of(set);
                members += set.size();
            }
        }
        return members;
    }

    private static boolean haveSameMembers(ValidatorSet one, ValidatorSet other) {
        if (one.equals(other)) {
            return true;
        }
        if (one.size() != other.size()) {
            return false;
        }
        for (int i = 0; i < one.size(); i++) {
            Validator here = one.validators().get(i);
            Validator there = other.validators().get(i);
            if (!here.key().equals(there.key()) || !here.power().equals(there.power())) {
                return false;
            }
        }
        return true;
    }

    /** Returns the set of an epoch, if known. */
    public Optional<ValidatorSet> get(Epoch epoch) {
        return Optional.ofNullable(sets.get(epoch));
    }

    /** Returns the block limits of an epoch, or the largest limits that any chain may have if the epoch is unknown. */
    public BlockLimits limits(Epoch epoch) {
        return limits.getOrDefault(epoch, Parameters.MAX_LIMITS);
    }

    /** Returns the latest epoch with a known set. */
    public Epoch latest() {
        return sets.lastKey();
    }

    /** Returns the earliest epoch with a known set. */
    public Epoch earliest() {
        return sets.firstKey();
    }
}
