package io.quorate.node.limits;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Knows whether final blocks are late, which they may be for want of processor time. They are late if the next one is overdue,
 * or if this node lags behind the others. The replica's thread reports, any thread reads.
 */
public final class LateBlocks implements Observer {
    /** Enough for the next leader to succeed after one that is down. */
    private static final long PATIENCE_NANOS = Duration.ofMillis(750).toNanos();

    /** A node that starts must find its peers first. */
    private static final long START_NANOS = Duration.ofSeconds(5).toNanos();

    /** A block that is older when it becomes final here was final elsewhere long before. Clocks may differ by 2 s. */
    private static final long MAX_AGE_MILLIS = Duration.ofSeconds(3).toMillis();

    /** Old blocks are usual after a start. They are late only if the node gains nothing on the others in this time. */
    private static final long CATCH_UP_NANOS = Duration.ofSeconds(30).toNanos();

    private final long intervalNanos;
    private final LongSupplier nanos;
    private final LongSupplier millis;
    private volatile long dueAt;
    private volatile boolean lags;
    private boolean hasCaughtUp;
    private Optional<Age> compared = Optional.empty();

    /** How old a block was when it became final here. */
    private record Age(long nanos, long ageMillis) {}

    /**
     * Creates an observer.
     *
     * @param blockInterval how long a leader without transactions waits before it proposes
     * @param nanos a monotonic clock
     * @param millis the time of day, as blocks carry it
     */
    public LateBlocks(Duration blockInterval, LongSupplier nanos, LongSupplier millis) {
        this.intervalNanos = blockInterval.toNanos();
        this.nanos = nanos;
        this.millis = millis;
        this.dueAt = nanos.getAsLong() + intervalNanos + START_NANOS;
    }

    /** Whether the next block has been due for a while, or the last one was old when it came. */
    public boolean isLate() {
        return lags || nanos.getAsLong() - dueAt > PATIENCE_NANOS;
    }

    /** A view that is given up had a block due, however long the interval is. */
    @Override
    public void cast(Vote vote) {
        if (vote.subject().kind() == VoteKind.NULLIFY && nanos.getAsLong() - dueAt < 0) {
            dueAt = nanos.getAsLong();
        }
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        dueAt = nanos.getAsLong() + intervalNanos;
        long age = millis.getAsLong() - block.header().time().millis();
        hasCaughtUp |= age <= MAX_AGE_MILLIS;
        if (hasCaughtUp) {
            lags = age > MAX_AGE_MILLIS;
        } else if (compared.isEmpty() || nanos.getAsLong() - compared.get().nanos() > CATCH_UP_NANOS) {
            lags = compared.isPresent() && age >= compared.get().ageMillis();
            compared = Optional.of(new Age(nanos.getAsLong(), age));
        }
    }
}
