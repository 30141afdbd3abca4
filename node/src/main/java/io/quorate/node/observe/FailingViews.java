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
 * Knows whether views keep failing, which they may do for want of processor time. The replica's thread reports, any thread
 * reads.
 */
public final class FailingViews implements Observer {
    /** After the view of a leader that is down, the next one has this long to succeed. */
    private static final long PATIENCE_NANOS = Duration.ofMillis(750).toNanos();

    private final LongSupplier nanos;
    /** When this validator first gave up a view since the last final block. */
    private volatile Optional<Long> since = Optional.empty();

    /** Creates an observer with a monotonic clock. */
    public FailingViews(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Whether this validator gave up a view a while ago, and no block has become final since. */
    public boolean persist() {
        Optional<Long> first = since;
        return first.isPresent() && nanos.getAsLong() - first.get() > PATIENCE_NANOS;
    }

    @Override
    public void cast(Vote vote) {
        if (vote.subject().kind() == VoteKind.NULLIFY && since.isEmpty()) {
            since = Optional.of(nanos.getAsLong());
        }
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<Receipt> receipts,
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        since = Optional.empty();
    }
}
