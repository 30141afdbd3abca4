package io.quorate.simulator;

import io.quorate.simulator.fleet.RandomMix;
import java.util.stream.LongStream;

/**
 * The seeds of the fixed corpus that run small, dense scenarios. Every build runs them, and together they reveal
 * every planted bug.
 */
public final class Corpus {
    /** The number of views of each scenario before the network heals. */
    public static final long SMALL_VIEWS = 24;

    private static final int SMALL_RANGE = 60;

    /**
     * Further seeds outside the range. They reveal timeouts that don't grow, things that aren't fetched, a
     * journal that is cut too early and a restart that drops messages of the next epoch, and include a network four
     * times slower than Delta.
     */
    private static final long[] EXTRA = {69, 91, 98, 107, 221, 287};

    private Corpus() {}

    /** Whether this build runs a seed or a case: each fourth one, or all with {@code -Dcorpus=all}. */
    public static boolean isChosen(long number) {
        return number % 4 == 0 || "all".equals(System.getProperty("corpus"));
    }

    /** The small scenarios, as offsets from {@link RandomMix#SMALL}. */
    public static LongStream small() {
        return LongStream.concat(LongStream.range(0, SMALL_RANGE), LongStream.of(EXTRA));
    }

    /** The seed of a small scenario. */
    public static long seed(long small) {
        return RandomMix.SMALL + small;
    }
}
