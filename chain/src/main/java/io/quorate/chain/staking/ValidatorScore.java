package io.quorate.chain.staking;

import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.VotingPower;
import java.math.BigInteger;

/**
 * The factors, in basis points, that turn a validator's stake into its leader weight. See validators.md, Power.
 *
 * @param reputation 1,000 to 10,000
 * @param age 10,000 to 15,000
 */
public record ValidatorScore(int reputation, int age) {
    public static final ValidatorScore NEW = new ValidatorScore(10_000, 10_000);

    private static final int MIN_REPUTATION = 1_000;
    private static final int MAX_REPUTATION = 10_000;
    private static final int REPUTATION_GAIN = 500;
    private static final int REPUTATION_LOSS = 200;
    private static final int MIN_AGE = 10_000;
    private static final int MAX_AGE = 15_000;
    private static final int AGE_PER_EPOCH = 100;
    /** Missing a smaller due share than this is not significant and costs no reputation. */
    private static final long MIN_SHARE = 4;

    /** 100%, squared: the product of two factors in basis points. */
    private static final BigInteger SCALE = BigInteger.valueOf(10_000L * 10_000L);

    public ValidatorScore {
        if (reputation < MIN_REPUTATION || reputation > MAX_REPUTATION || age < MIN_AGE || age > MAX_AGE) {
            throw new IllegalArgumentException(
                    "validator score out of range: reputation " + reputation + " and age " + age);
        }
    }

    /** Whether the reputation is reduced, because the validator missed too many of its blocks in an earlier epoch. */
    public boolean isInactive() {
        return reputation < MAX_REPUTATION;
    }

    /** The effective weight of a stake: stake x reputation x age, rounded down, at least 1. */
    public long weight(VotingPower stake, Staking rules) {
        // validators.md, Power; genesis may switch either factor off
        long factors = (long) (rules.reputation() ? reputation : MAX_REPUTATION) * (rules.age() ? age : MIN_AGE);
        BigInteger product = BigInteger.valueOf(stake.units()).multiply(BigInteger.valueOf(factors));
        return Math.max(1, product.divide(SCALE).longValueExact());
    }

    /**
     * The score after an epoch in which the validator was in the set.
     *
     * @param finalized number of finalized blocks that the validator proposed
     * @param due the validator's due share of the epoch's blocks
     */
    public ValidatorScore after(long finalized, long due, Staking rules) {
        return new ValidatorScore(
                rules.reputation() ? reputationAfter(finalized, due) : reputation,
                rules.age() ? Math.min(MAX_AGE, age + AGE_PER_EPOCH) : age);
    }

    // validators.md, Power: 90% of the due share gains, under 50% of a due share of at least 4 loses
    private int reputationAfter(long finalized, long due) {
        if (Math.multiplyExact(10, finalized) >= Math.multiplyExact(9, due)) {
            return Math.min(MAX_REPUTATION, reputation + REPUTATION_GAIN);
        }
        boolean missed = due >= MIN_SHARE && Math.multiplyExact(2, finalized) < due;
        return missed ? Math.max(MIN_REPUTATION, reputation - REPUTATION_LOSS) : reputation;
    }

    /** The due share of an epoch's blocks: blocks x weight / total, rounded down. */
    public static long due(long blocks, long weight, BigInteger totalWeight) {
        return BigInteger.valueOf(blocks)
                .multiply(BigInteger.valueOf(weight))
                .divide(totalWeight)
                .longValueExact();
    }
}
