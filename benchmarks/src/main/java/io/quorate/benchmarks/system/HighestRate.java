package io.quorate.benchmarks.system;

/** Searches the highest rate that a network holds: says which to try next. */
final class HighestRate {
    private static final double CLOSE = 1.08;

    /** Factor between attempts until one held and one did not. */
    private final double stride;

    private double held;
    private double failed = Double.POSITIVE_INFINITY;
    private double next;

    HighestRate(double first, double stride) {
        this.stride = stride;
        this.next = first;
    }

    double next() {
        return next;
    }

    /** Notes whether the network held the last rate. */
    void tried(boolean holds) {
        if (holds) {
            held = next;
        } else {
            failed = next;
        }
        if (held == 0) {
            next = failed / stride;
        } else {
            next = Double.isInfinite(failed) ? held * stride : Math.sqrt(held * failed);
        }
    }

    /** Whether the lowest rate that failed is within eight percent of the highest that held. */
    boolean isClose() {
        return failed <= held * CLOSE;
    }
}
