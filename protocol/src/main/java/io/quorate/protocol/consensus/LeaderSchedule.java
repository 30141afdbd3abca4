package io.quorate.protocol.consensus;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Determines the leader of each view of an epoch, in proportion to the effective weights. It uses Tijdeman's rule:
 * after every view, the number of views that a validator has led differs by less than one from its share. See
 * validators.md, Leaders.
 *
 * <p>In view {@code t}, the share of validator {@code i} is {@code due_i = t * w_i / W}, and {@code led_i} is how often
 * it has led before. Among the validators with {@code due_i > led_i}, the one with the earliest deadline {@code (led_i
 * + 1) / w_i} leads. Ties are broken by an order derived from the seed. All comparisons are exact.
 *
 * <p>Leaders are computed view by view, each in time proportional to the number of validators. The last {@link #WINDOW}
 * are cached. Not thread-safe.
 */
public final class LeaderSchedule {
    /** The number of views, back from the latest one asked for, whose leaders are cached. */
    public static final int WINDOW = 4_096;

    private final BigInteger[] weights;
    private final BigInteger total;
    /** The rank of each validator when ties are broken. */
    private final int[] ties;

    private final long[] led;
    /** The lag of each validator, {@code t * w_i - led_i * W}. The rule keeps it between -W and W. */
    private final BigInteger[] lags;

    private final int[] recent = new int[WINDOW];
    private long latest;

    private LeaderSchedule(BigInteger[] weights, int[] ties) {
        this.weights = weights;
        this.total = Arrays.stream(weights).reduce(BigInteger.ZERO, BigInteger::add);
        this.ties = ties;
        this.led = new long[weights.length];
        this.lags = new BigInteger[weights.length];
        Arrays.fill(lags, BigInteger.ZERO);
    }

    /**
     * Creates the schedule of an epoch.
     *
     * @param seed the id of the block that the epoch begins on, which decides ties
     * @param weights the effective weights, in the order of the set
     * @throws IllegalArgumentException if there are no weights, more than a set holds, or one below 1
     */
    public static LeaderSchedule of(Hash seed, List<Long> weights) {
        if (weights.isEmpty() || weights.size() > ValidatorSet.LIMIT) {
            throw new IllegalArgumentException(
                    "a schedule has 1 to " + ValidatorSet.LIMIT + " validators, not " + weights.size());
        }
        for (long weight : weights) {
            if (weight < 1) {
                throw new IllegalArgumentException("an effective weight is at least 1, not " + weight);
            }
        }
        return new LeaderSchedule(
                weights.stream().map(BigInteger::valueOf).toArray(BigInteger[]::new), ties(seed, weights.size()));
    }

    private static int[] ties(Hash seed, int size) {
        record Ranked(int index, Hash tieBreaker) {}
        List<Ranked> order = IntStream.range(0, size)
                .mapToObj(index -> new Ranked(index, tieBreaker(seed, index)))
                .sorted(Comparator.comparing(Ranked::tieBreaker))
                .toList();
        int[] ties = new int[size];
        for (int rank = 0; rank < size; rank++) {
            ties[order.get(rank).index()] = rank;
        }
        return ties;
    }

    private static Hash tieBreaker(Hash seed, int index) {
        return Sha256.hash(
                seed.toBytes(), ByteBuffer.allocate(Integer.BYTES).putInt(index).array());
    }

    /**
     * Returns the leader of a view. It computes all leaders from the latest view asked for, so callers must not ask for
     * views far in the future.
     *
     * @throws IllegalArgumentException for view 0, which has no leader, and for a view below the {@link #WINDOW}
     */
    public ValidatorIndex leader(View view) {
        long number = view.number();
        if (number < 1) {
            throw new IllegalArgumentException("view 0 has no leader");
        }
        if (number <= latest - WINDOW) {
            throw new IllegalArgumentException("view " + view + " is too far behind view " + latest);
        }
        while (latest < number) {
            step();
        }
        return new ValidatorIndex(recent[slot(number)]);
    }

    private static int slot(long view) {
        return (int) (view % WINDOW);
    }

    // validators.md, Leaders: this computes the leader of the next view.
    private void step() {
        int leader = -1;
        for (int i = 0; i < weights.length; i++) {
            lags[i] = lags[i].add(weights[i]);
            if (lags[i].signum() > 0 && (leader < 0 || isBefore(i, leader))) {
                leader = i;
            }
        }
        if (leader < 0) {
            // The lags sum to W before a leader is chosen, so one of them is positive.
            throw new IllegalStateException("no validator is due to lead view " + (latest + 1));
        }
        led[leader]++;
        lags[leader] = lags[leader].subtract(total);
        latest++;
        recent[slot(latest)] = leader;
    }

    /**
     * Returns whether {@code a} has an earlier deadline than {@code b}, that is, whether {@code (led_a + 1) / w_a <
     * (led_b + 1) / w_b}. The seed decides between equal deadlines.
     */
    private boolean isBefore(int a, int b) {
        int byDeadline = BigInteger.valueOf(led[a] + 1)
                .multiply(weights[b])
                .compareTo(BigInteger.valueOf(led[b] + 1).multiply(weights[a]));
        return byDeadline != 0 ? byDeadline < 0 : ties[a] < ties[b];
    }
}
