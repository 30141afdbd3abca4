package io.quorate.protocol.mempool;

import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits what waits before a client's transaction to what becomes final in two seconds (consensus.md, Overload). A longer queue would only
 * delay every transaction, until the node works for nobody but clients that have timed out. All amounts are
 * {@linkplain Backlog#weight weights}.
 *
 * <p>An idle network accepts a burst, because its throughput shows only once the backlog has been long for a second. Thread-safe.
 */
public final class BacklogLimit implements Observer {
    /** The refusal while blocks become final. Its time tells clients not to multiply the load by trying all other nodes. */
    public static final Rejection FULL = new Rejection(
            RejectionCode.MEMPOOL_FULL.name(),
            "the backlog of pending transactions is full: retry in a few seconds",
            Optional.of(Duration.ofSeconds(1)));

    /** The refusal while none do. This node may be cut off, so that another would accept the transaction. */
    static final Rejection STUCK = new Rejection(
            RejectionCode.MEMPOOL_FULL,
            "the backlog of pending transactions is full, and no block becomes final: use another node, or retry later");

    /** A backlog is long from this weight on, and the limit is never lower. */
    static final int MIN_LIMIT = 1_000;

    private static final List<String> NO_ROOM = List.of(
            RejectionCode.MEMPOOL_FULL.name(), RejectionCode.TOO_MANY_PENDING.name(), RejectionCode.OVERLOADED.name());

    private static final Duration TARGET_WAIT = Duration.ofSeconds(2);
    private static final Duration MEASUREMENT_WINDOW = Duration.ofSeconds(1);

    /** The limit follows the highest of so many measurements, because a few faulty leaders in a row can spoil some. */
    private static final int WINDOWS = 4;

    /** After a longer gap since the last block, another node may do better. */
    private static final Duration MAX_GAP = Duration.ofSeconds(3);

    private final int capacity;
    private final Supplier<Backlog> backlog;
    private final Function<Transaction, Optional<Share>> shares;
    private final LongSupplier nanos;

    // written only by the replica's thread
    private volatile long lastBlockAt;
    private final RecentPeak measured = new RecentPeak(WINDOWS);
    private long measuredNanos;
    private long finalizedWeight;
    private volatile int limit = MIN_LIMIT;

    // guarded by this
    private long longSince;
    private long lastLongAt;
    private long refusals;

    /**
     * Creates the limit of an idle network.
     *
     * @param capacity how many transactions the mempool holds
     * @param shares returns whose share a transaction counts against
     * @param nanos a monotonic clock
     */
    public BacklogLimit(
            int capacity,
            Supplier<Backlog> backlog,
            Function<Transaction, Optional<Share>> shares,
            LongSupplier nanos) {
        this.capacity = capacity;
        this.backlog = backlog;
        this.shares = shares;
        this.nanos = nanos;
        this.lastBlockAt = nanos.getAsLong();
        this.lastLongAt = lastBlockAt - TARGET_WAIT.toNanos();
    }

    /**
     * Refuses a new transaction that would wait too long. One member's backlog does not keep another's transactions out.
     *
     * @param queued how much would come before it on its way to the mempool
     */
    public Optional<Rejection> check(Transaction transaction, int queued) {
        Backlog pending = backlog.get();
        int ahead = queued + pending.longest() < MIN_LIMIT ? 0 : aheadOf(transaction, queued, pending);
        if (ahead < MIN_LIMIT || ahead < (isBurstOver() ? limit : capacity)) {
            return Optional.empty();
        }
        countRefusal();
        return Optional.of(nanos.getAsLong() - lastBlockAt > MAX_GAP.toNanos() ? STUCK : FULL);
    }

    /** The weight that the sender of a transaction can add without a burst. The argument {@code queued} is as for {@link #check}. */
    public int room(Transaction transaction, int queued) {
        return limit - aheadOf(transaction, queued, backlog.get());
    }

    private int aheadOf(Transaction transaction, int queued, Backlog pending) {
        return shares.apply(transaction)
                .filter(share -> !share.lane())
                .map(share -> queued + pending.aheadOf(share, transaction.sender()))
                .orElse(0);
    }

    /** Returns whether a refusal is one of this limit. */
    public static boolean isRefusal(Rejection rejection) {
        return rejection.equals(FULL) || rejection.equals(STUCK);
    }

    /** Returns whether the node has refused a transaction because it has no room now, whatever its operations are. */
    public static boolean isForLackOfRoom(Rejection rejection) {
        return NO_ROOM.contains(rejection.code());
    }

    /** Returns how many transactions of clients this limit or the mempool has refused for a long backlog. */
    public synchronized long refusals() {
        return refusals;
    }

    private synchronized void countRefusal() {
        refusals++;
    }

    @Override
    public void submitted(TransactionId id, Optional<Rejection> rejection) {
        // A full lane has the same codes, and is no overload.
        if (rejection.filter(BacklogLimit::isForLackOfRoom).isPresent()
                && backlog.get().longest() >= MIN_LIMIT) {
            countRefusal();
        }
    }

    /** Notes that the backlog is long. Under overload each block shortens it for a moment, which must not allow another burst. */
    private synchronized boolean isBurstOver() {
        long now = nanos.getAsLong();
        if (now - lastLongAt >= TARGET_WAIT.toNanos()) {
            longSince = now;
        }
        lastLongAt = now;
        return now - longSince >= MEASUREMENT_WINDOW.toNanos();
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Event> events,
            Optional<Certificate> certificate) {
        long now = nanos.getAsLong();
        // A longer gap is the view of a faulty leader or an outage, and says nothing of what the network can do.
        measuredNanos += Math.min(now - lastBlockAt, MEASUREMENT_WINDOW.toNanos());
        lastBlockAt = now;
        finalizedWeight +=
                block.transactions().stream().mapToInt(Backlog::weight).sum();
        if (measuredNanos >= MEASUREMENT_WINDOW.toNanos()) {
            measured.onTick();
            measured.record((int) Math.min(capacity, finalizedWeight * TARGET_WAIT.toNanos() / measuredNanos));
            limit = Math.max(MIN_LIMIT, measured.get());
            measuredNanos = 0;
            finalizedWeight = 0;
        }
    }
}
