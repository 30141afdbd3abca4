package io.quorate.node.health;

import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongSupplier;

/** Tells whether the node keeps refusing its clients for lack of throughput (monitor.md, What runs out). Thread-safe. */
public final class Overload {
    private static final int SECONDS = 10;

    /** Where a flood of calls is turned away before it reaches the backlog of transactions. */
    private static final Set<Resource> OF_CALLS =
            EnumSet.of(Resource.RPC_CONNECTIONS, Resource.RPC_BUFFERS, Resource.QUEUED_CALLS, Resource.WAITING_CALLS);

    private final LimitTree limits;
    private final LongSupplier refusedTransactions;
    private long refusals;

    /** One bit for each of the last seconds, which is set if it had a refusal. */
    private int history;

    /**
     * Begins without refusals.
     *
     * @param refusedTransactions returns how many transactions the backlog has had no room for
     */
    public Overload(LimitTree limits, LongSupplier refusedTransactions) {
        this.limits = limits;
        this.refusedTransactions = refusedTransactions;
    }

    /** Call this once a second. Calls of the public do not count, or anybody could raise the alert. */
    public synchronized void sample() {
        long before = refusals;
        refusals = refusedTransactions.getAsLong()
                + limits.exceeded()
                        .filter(one ->
                                one.branch() == ResourceScope.Level.OPERATOR && OF_CALLS.contains(one.resource()))
                        .mapToLong(LimitTree.Exceeded::times)
                        .sum();
        history = ((history << 1) | (refusals > before ? 1 : 0)) & ((1 << SECONDS) - 1);
    }

    /** The part of the last seconds that had no refusal. A short burst is not reported. */
    public synchronized Headroom headroom() {
        int seconds = Integer.bitCount(history);
        Headroom.Level unlessExhausted = 2 * seconds >= SECONDS ? Headroom.Level.LOW : Headroom.Level.ENOUGH;
        return new Headroom(
                "throughput",
                1 - (double) seconds / SECONDS,
                seconds == SECONDS ? Headroom.Level.EXHAUSTED : unlessExhausted,
                "this node has refused calls because of overload in " + seconds + " of the last " + SECONDS
                        + " seconds",
                "have its clients send less, or give the validators more processors or faster links");
    }
}
