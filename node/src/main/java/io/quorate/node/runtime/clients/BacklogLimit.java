package io.quorate.node.runtime.clients;

import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the number of pending transactions to what becomes final in two seconds. Above the limit, clients are told to
 * retry later.
 *
 * <p>A longer queue would only delay every transaction, until clients time out and retry. An idle network accepts a
 * burst up to the mempool's size, because the throughput is known only after many transactions have waited for a
 * second. While nothing becomes final, only the mempool's own limit applies. The replica's thread updates the limit;
 * any thread may read it.
 */
public final class BacklogLimit implements Observer {
    /** The limit is never lower than this. */
    static final int MIN_LIMIT = 1_000;

    private static final Duration TARGET_WAIT = Duration.ofSeconds(2);
    private static final Duration MEASUREMENT_WINDOW = Duration.ofSeconds(1);
    /** A longer gap between two blocks restarts the measurement. */
    private static final Duration MAX_GAP = Duration.ofSeconds(3);

    private final int capacity;
    private final IntSupplier pending;
    private final LongSupplier nanos;
    private long since;
    private long finalizedTransactions;
    private volatile int limit;

    /**
     * Starts with the mempool's capacity as the limit.
     *
     * @param capacity how many transactions the mempool holds
     * @param pending returns the most transactions that would come before a new one
     * @param nanos a monotonic clock
     */
    public BacklogLimit(int capacity, IntSupplier pending, LongSupplier nanos) {
        this.capacity = capacity;
        this.pending = pending;
        this.nanos = nanos;
        this.limit = capacity;
    }

    /**
     * Whether a new transaction would wait too long. One member's backlog does not keep another's transactions out.
     *
     * @param ahead how many transactions would come before it; asked only if any sender would wait too long
     */
    public boolean isFull(IntSupplier ahead) {
        return pending.getAsInt() >= limit && ahead.getAsInt() >= limit;
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Event> events,
            Optional<Certificate> certificate) {
        long now = nanos.getAsLong();
        long elapsed = now - since;
        if (pending.getAsInt() < MIN_LIMIT) {
            limit = capacity;
            measureFrom(now);
        } else if (elapsed > MAX_GAP.toNanos()) {
            measureFrom(now);
        } else {
            finalizedTransactions += results.size();
            if (elapsed >= MEASUREMENT_WINDOW.toNanos()) {
                limit = (int) Math.max(
                        MIN_LIMIT, Math.min(capacity, finalizedTransactions * TARGET_WAIT.toNanos() / elapsed));
                measureFrom(now);
            }
        }
    }

    private void measureFrom(long now) {
        since = now;
        finalizedTransactions = 0;
    }
}
