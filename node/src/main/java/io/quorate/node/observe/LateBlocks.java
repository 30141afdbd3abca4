package io.quorate.node.observe;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Knows whether the next final block is late, which it may be for want of processor time. The replica's thread reports, any
 * thread reads.
 */
public final class LateBlocks implements Observer {
    /** Enough for the next leader to succeed after one that is down. */
    private static final long PATIENCE_NANOS = Duration.ofMillis(750).toNanos();

    /** A node that starts must find its peers first. */
    private static final long START_NANOS = Duration.ofSeconds(5).toNanos();

    private final long intervalNanos;
    private final LongSupplier nanos;
    private volatile long dueAt;

    /**
     * Creates an observer.
     *
     * @param blockInterval how long a leader without transactions waits before it proposes
     * @param nanos a monotonic clock
     */
    public LateBlocks(Duration blockInterval, LongSupplier nanos) {
        this.intervalNanos = blockInterval.toNanos();
        this.nanos = nanos;
        this.dueAt = nanos.getAsLong() + intervalNanos + START_NANOS;
    }

    /** Whether the next block has been due for a while. */
    public boolean isLate() {
        return nanos.getAsLong() - dueAt > PATIENCE_NANOS;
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
            List<Receipt> receipts,
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        dueAt = nanos.getAsLong() + intervalNanos;
    }
}
