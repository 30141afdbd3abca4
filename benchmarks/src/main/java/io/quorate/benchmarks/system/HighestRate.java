package io.quorate.benchmarks.system;

/** Finds the highest rate that a network sustains, by bisection. */
final class HighestRate {
    private static final double TOLERANCE = 1.08;

    /** Factor between attempts until one has succeeded and one has failed. */
    private final double stride;

    private double sustained;
    private double failed = Double.POSITIVE_INFINITY;
    private double next;

    HighestRate(double first, double stride) {
        this.stride = stride;
        this.next = first;
    }

    double next() {
        return next;
    }

    /** Records whether the network sustained the last rate. */
    void record(boolean success) {
        if (success) {
            sustained = next;
        } else {
            failed = next;
        }
        if (sustained == 0) {
            next = failed / stride;
        } else {
            next = Double.isInfinite(failed) ? sustained * stride : Math.sqrt(sustained * failed);
        }
    }

    /** Whether the lowest rate that failed is within eight percent of the highest that was sustained. */
    boolean hasConverged() {
        return failed <= sustained * TOLERANCE;
    }
}
