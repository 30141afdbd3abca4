package io.quorate.simulator.time;

import java.util.List;
import java.util.SplittableRandom;

/**
 * A seeded random generator. Each concern has its own, so that one more draw in one concern changes nothing in another.
 * Uses only {@code nextLong} of the JDK's generator, whose sequence is specified, and exact arithmetic, so that results
 * are the same on every JDK. Not thread-safe.
 */
public final class SeededRandom {
    private final SplittableRandom random;

    private SeededRandom(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** The generator for a seed and a named concern. */
    public static SeededRandom of(long seed, String concern) {
        long state = 0xcbf29ce484222325L;
        for (int i = 0; i < concern.length(); i++) {
            state = (state ^ concern.charAt(i)) * 0x100000001b3L;
        }
        return new SeededRandom(HashMix.of(HashMix.of(state, seed), concern.length()));
    }

    /** 64 random bits. */
    public long nextLong() {
        return random.nextLong();
    }

    /**
     * From 0 to below a bound.
     *
     * @throws IllegalArgumentException if the bound is not positive
     */
    public long below(long bound) {
        if (bound <= 0) {
            throw new IllegalArgumentException("the bound must be positive, not " + bound);
        }
        // The modulo bias is below bound / 2^63, and a single draw keeps the sequence predictable.
        return Math.floorMod(random.nextLong() >>> 1, bound);
    }

    /** From 0 to below a bound. */
    public int below(int bound) {
        return (int) below((long) bound);
    }

    /** From the first to the second, both included. */
    public long between(long min, long max) {
        return min + below(max - min + 1);
    }

    /** From the first to the second, both included. */
    public int between(int min, int max) {
        return (int) between((long) min, (long) max);
    }

    /** From 0 to below 1. */
    public double fraction() {
        return (random.nextLong() >>> 11) * 0x1.0p-53;
    }

    /** True with a probability. */
    public boolean happens(double probability) {
        return probability > 0 && fraction() < probability;
    }

    /** One of a list. */
    public <T> T pick(List<T> list) {
        return list.get(below(list.size()));
    }
}
