package io.quorate.protocol.limits;

import io.quorate.protocol.limits.ResourceScope.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The numbers of one {@link Resource}.
 *
 * @param amounts what each scope of a level may hold, or may spend in a second. A level without an entry has only the
 *     limits of its ancestors. Of a rate, only the highest entry on a scope's path counts
 * @param burst for how long a rate can be saved up
 * @param maxWait the longest wait for a rate; debt beyond it is forgiven
 */
public record Limit(Map<Level, Long> amounts, Duration burst, Duration maxWait) {
    /** No limit. */
    public static final Limit NONE = new Limit(Collections.emptyMap(), Duration.ZERO, Duration.ZERO);

    /**
     * Copies the map.
     *
     * @throws IllegalArgumentException if an amount is not positive
     */
    public Limit {
        Map<Level, Long> copy = new EnumMap<>(Level.class);
        copy.putAll(amounts);
        amounts = Collections.unmodifiableMap(copy);
        if (amounts.values().stream().anyMatch(amount -> amount < 1)) {
            throw new IllegalArgumentException("a limit must be at least 1: " + amounts);
        }
    }

    public static Limit of(Level level, long amount) {
        return NONE.and(level, amount);
    }

    /** A limit for all callers together, of which a tenth is reserved for the operator. */
    public static Limit ofCallers(long amount) {
        return of(Level.NODE, amount).and(Level.PUBLIC, amount - amount / 10);
    }

    /** A copy with the amount of one more level. */
    public Limit and(Level level, long amount) {
        Map<Level, Long> more = new LinkedHashMap<>(amounts);
        more.put(level, amount);
        return new Limit(more, burst, maxWait);
    }

    /** A copy whose amounts are rates. */
    public Limit perSecond(Duration savedUp, Duration longestWait) {
        return new Limit(amounts, savedUp, longestWait);
    }

    /** The amount of this scope itself; {@link Long#MAX_VALUE} if it has none. */
    long at(ResourceScope scope) {
        Long amount = amounts.get(scope.level());
        return amount == null ? Long.MAX_VALUE : amount;
    }
}
