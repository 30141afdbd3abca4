package io.quorate.node.health;

import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.replica.Lag;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;

/**
 * How many further faults the chain tolerates, after those that this node knows of. As in {@link Tolerance}, the most powerful
 * validators are assumed to fail.
 *
 * @param crashes how many more may stop while blocks still become final; empty unless this node sees them become final
 * @param byzantine how many more may be Byzantine without conflicting final blocks; empty if this node may know only an old set
 */
public record RemainingTolerance(Optional<Integer> crashes, Optional<Integer> byzantine) {
    /** Judges a node's measurements. Reads the account of each validator of the set. */
    public static RemainingTolerance of(NodeHealth health, NodeReadings readings) {
        boolean isFinalizing = health.progress() == Progress.FINALIZING;
        if (!isFinalizing && !health.isWaitingForChain()) {
            return new RemainingTolerance(Optional.empty(), Optional.empty());
        }
        ValidatorSet set = health.replica().epoch().set();
        // A jailed validator keeps its power until the epoch ends, but cannot be relied on.
        List<ValidatorHealth> trusted = health.validators().stream()
                .filter(one -> BlockStore.ifReadable(() ->
                                readings.accounts().apply(set.get(one.index()).key()))
                        .filter(account -> account.status().isJailed())
                        .isEmpty())
                .toList();
        List<VotingPower> voting = trusted.stream()
                .filter(one -> one.isPresent() && one.active() && one.silence().isEmpty())
                .filter(one -> !isBehind(one.index(), health.replica()))
                .map(ValidatorHealth::power)
                .toList();
        return new RemainingTolerance(
                Optional.of(Tolerance.crashesAmong(voting, set.total())).filter(any -> isFinalizing),
                Optional.of(Tolerance.byzantineAmong(
                        trusted.stream().map(ValidatorHealth::power).toList(), set.total())));
    }

    /** It votes, but a quorum that needed it would have to wait until it has caught up. */
    private static boolean isBehind(ValidatorIndex validator, ReplicaSnapshot replica) {
        return replica.self().equals(Optional.of(validator))
                ? replica.lag() != Lag.NONE
                : replica.validatorsBehind().contains(validator);
    }
}
