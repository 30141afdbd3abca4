package io.quorate.protocol.types;

import java.time.Duration;
import java.util.Optional;

/**
 * The parameters of one epoch. Genesis sets the first ones, and proposals change them within constant ranges.
 *
 * @param delta assumed bound on delivery once the network is stable
 * @param blockInterval how long a leader waits before it proposes an empty block
 * @param epochDuration length of the epoch, in block time
 * @param limits maximum size of a block
 * @param equivocationPenalty in basis points, as in {@link Staking}; likewise {@code invalidProposalPenalty}
 * @param storageBudget how much each member may make the nodes store
 */
public record Parameters(
        Duration delta,
        Duration blockInterval,
        Duration epochDuration,
        BlockLimits limits,
        int equivocationPenalty,
        int invalidProposalPenalty,
        StorageBudget storageBudget) {
    public static final Duration MIN_DELTA = Duration.ofMillis(10);
    public static final Duration MAX_DELTA = Duration.ofSeconds(10);
    public static final Duration MIN_BLOCK_INTERVAL = Duration.ofMillis(10);
    public static final Duration MAX_BLOCK_INTERVAL = Duration.ofMinutes(1);
    public static final Duration MIN_EPOCH_DURATION = Duration.ofSeconds(1);
    public static final Duration MAX_EPOCH_DURATION = Duration.ofHours(24);

    /**
     * No epoch of any chain allows a larger block. It takes less than 32 MiB of memory, which every node has for one.
     */
    public static final BlockLimits MAX_LIMITS = new BlockLimits(Transaction.MAX_EVIDENCE_BYTES, 20_000, 1_000_000);

    /** A parameter outside its range. Durations are in milliseconds. */
    public record OutOfRange(String name, long min, long max) {}

    /**
     * The first parameter that is outside its range.
     *
     * @param minBlockBytes the length of the chain's longest transaction with evidence, which must fit into a block
     */
    public Optional<OutOfRange> outOfRange(int minBlockBytes) {
        return check("delta", delta, MIN_DELTA, MAX_DELTA)
                .or(() -> check("blockInterval", blockInterval, MIN_BLOCK_INTERVAL, MAX_BLOCK_INTERVAL))
                .or(() -> check("epochDuration", epochDuration, MIN_EPOCH_DURATION, MAX_EPOCH_DURATION))
                .or(() -> check("maxBlockBytes", limits.bytes(), minBlockBytes, MAX_LIMITS.bytes()))
                .or(() -> check("maxBlockTransactions", limits.transactions(), 1, MAX_LIMITS.transactions()))
                .or(() -> check(
                        "maxBlockOperations", limits.operations(), Transaction.MAX_OPERATIONS, MAX_LIMITS.operations()))
                .or(() -> check("equivocationPenalty", equivocationPenalty, 0, Staking.WHOLE))
                .or(() -> check("invalidProposalPenalty", invalidProposalPenalty, 0, Staking.WHOLE))
                .or(() -> check(
                        "storageBudgetBytes", storageBudget.bytes(), StorageBudget.MIN_BYTES, StorageBudget.MAX_BYTES))
                .or(() -> check(
                        "storageBudgetPeriod",
                        storageBudget.period(),
                        StorageBudget.MIN_PERIOD,
                        StorageBudget.MAX_PERIOD));
    }

    private static Optional<OutOfRange> check(String name, Duration value, Duration min, Duration max) {
        return check(name, value.toMillis(), min.toMillis(), max.toMillis());
    }

    private static Optional<OutOfRange> check(String name, long value, long min, long max) {
        return value < min || value > max ? Optional.of(new OutOfRange(name, min, max)) : Optional.empty();
    }
}
