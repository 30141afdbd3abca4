package io.quorate.simulator;

/**
 * The number of cases that a test takes from many. The profile {@code exhaustive} sets {@code -Dsamples.large=true}.
 */
public final class SampleSize {
    private SampleSize() {}

    /** Returns the number for this build. */
    public static int of(int usual, int large) {
        return Boolean.getBoolean("samples.large") ? large : usual;
    }
}
