package io.quorate.chain.work;

import io.quorate.protocol.port.Application.Event;
import java.nio.charset.StandardCharsets;

/**
 * Counts work against a limit. An exhausted meter stays exhausted: every later charge throws too, even one of nothing.
 * So whoever charges for a call's result also learns if the call swallowed the exception. Not thread-safe.
 */
public final class WorkMeter {
    /** The limit was exceeded. Has no stack trace, because any sender can cause it at will. */
    public static final class ExhaustedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private ExhaustedException() {
            super("the work limit is exceeded", null, false, false);
        }
    }

    private final long limit;
    private long used;
    private boolean exhausted;

    /** A meter that allows this many units, and no more. */
    public WorkMeter(long limit) {
        this.limit = limit;
    }

    /** A meter for work that is bounded by other means, and must not fail. */
    public static WorkMeter unlimited() {
        return new WorkMeter(Long.MAX_VALUE);
    }

    /** Charges for one step, as {@link #charge(Price, long)}. */
    public void charge(Price price) {
        charge(price, 1);
    }

    /**
     * Charges for a number of steps.
     *
     * @throws ExhaustedException if they exceed the limit, or an earlier charge did
     * @throws IllegalArgumentException if the count is negative
     */
    public void charge(Price price, long count) {
        if (count < 0) {
            throw new IllegalArgumentException("a count must not be negative: " + count);
        }
        if (exhausted || count > (limit - used) / price.units()) {
            exhausted = true;
            used = limit;
            throw new ExhaustedException();
        }
        used += count * price.units();
    }

    /** As {@link #charge(Price, long)} for {@link Price#COMPUTATION}, without a division. Metered code calls it for every few instructions. */
    public void chargeComputation(long units) {
        if (exhausted || units < 0 || units > limit - used) {
            charge(Price.COMPUTATION, units);
        }
        used += units;
    }

    /** Charges for an event and the bytes of its fields, as {@link #charge(Price, long)}. */
    public void charge(Event event) {
        charge(Price.EVENT);
        event.fields()
                .forEach((name, value) -> charge(
                        Price.BYTE_WRITTEN, (long) name.length() + value.getBytes(StandardCharsets.UTF_8).length));
    }

    /** The units charged so far; the whole limit once the meter is exhausted. */
    public long used() {
        return used;
    }

    /** The units that can still be charged. */
    public long left() {
        return limit - used;
    }

    /** Whether a charge has exceeded the limit. */
    public boolean isExhausted() {
        return exhausted;
    }
}
