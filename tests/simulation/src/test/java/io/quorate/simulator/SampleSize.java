package io.quorate.simulator;

/** The number of cases that a test takes from many. The property {@code sweep.depth} multiplies it: testing.md, Sweeps. */
public final class SampleSize {
    private static final int DEPTH = Integer.getInteger("sweep.depth", 1);

    private SampleSize() {}

    /** Returns the number of cases for this build, given that for a depth of 1. */
    public static int of(int smallest) {
        return Math.multiplyExact(smallest, DEPTH);
    }

    /** Returns the distance between the cases for this build, given that for a depth of 1. It is at least 1. */
    public static int stride(int longest) {
        return Math.max(1, longest / DEPTH);
    }
}
