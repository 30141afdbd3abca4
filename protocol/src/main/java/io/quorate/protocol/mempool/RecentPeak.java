package io.quorate.protocol.mempool;

import java.util.Arrays;

/** The greatest of the numbers that were recorded in the last few periods. Not thread-safe. */
public final class RecentPeak {
    private final int[] peaks;
    private int current;

    public RecentPeak(int ticks) {
        this.peaks = new int[ticks];
    }

    public void record(int count) {
        peaks[current] = Math.max(peaks[current], count);
    }

    public void onTick() {
        current = (current + 1) % peaks.length;
        peaks[current] = 0;
    }

    public int get() {
        return Arrays.stream(peaks).max().orElse(0);
    }
}
