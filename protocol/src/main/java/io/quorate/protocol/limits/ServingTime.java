package io.quorate.protocol.limits;

/** The time that answers to peers may take (network.md, Serving). Thread-safe. */
public final class ServingTime {
    /** An answer costs at least this much time, because other threads still have to encode and send it. */
    private static final long MIN_ANSWER_NANOS = 100_000;

    private final Rate time;

    public ServingTime(LimitTree limits) {
        this.time = limits.rate(Resource.SERVING_TIME);
    }

    /** Returns how long a scope has to wait for its next answer, in nanoseconds. */
    public long waitNanos(ResourceScope scope) {
        return time.waitNanos(scope);
    }

    /** Prepares an answer, and charges a scope for the time that passes, also while it waits for the disk. */
    public void answer(ResourceScope scope, Runnable answer) {
        long begin = time.nanos();
        try {
            answer.run();
        } finally {
            time.charge(scope, Math.max(MIN_ANSWER_NANOS, time.nanos() - begin));
        }
    }
}
