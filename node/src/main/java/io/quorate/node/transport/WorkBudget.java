package io.quorate.node.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Limits the processor time that each client may use (operations.md, HTTP). Used time becomes a debt, which shrinks as time
 * passes. A client whose debt exceeds the burst has to wait. Programs on this machine together get one core. All other machines
 * together get half a core, divided equally among those in debt, so that light users wait only while many heavy ones use it up.
 *
 * <p>While the node sheds load, other machines get less. Thread-safe.
 */
public final class WorkBudget {
    /** The debt up to which a client need not wait. */
    static final long BURST_NANOS = 1_000_000_000;

    /**
     * Maximum debt of a client, so that it is served again soon after a time of high load. It is the price of one longest
     * request among a hundred clients; with less, they would get more than their half core.
     */
    private static final long MAX_DEBT_NANOS = 200 * BURST_NANOS;

    /** Each new client has a burst of its own. So all other machines also wait while their common debt exceeds this. */
    private static final long COMMON_BURST_NANOS = 3 * BURST_NANOS;

    /** All clients together reach this debt only if delays fail. Among many heavy callers, a light one reaches it too. */
    private static final long OVERRUN_NANOS = 10 * BURST_NANOS;

    /** A task that took longer than this many times its processor time has waited for the disk or the collector. */
    private static final int MAX_SLOWDOWN = 8;

    private static final int REMOTE_PRICE = 2;
    private static final long CLEANUP_NANOS = 100_000_000;

    /** Maximum number of clients with a debt of their own; all further ones share one. */
    private static final int MAX_ACCOUNTS = 4_096;

    private static final Origin OTHERS = Origin.named("others");

    private final Clocks clocks;
    private final IntSupplier shedding;
    /** The time at which the debt of each client is paid off. Clients without debt are absent. */
    private final Map<Origin, Long> paidOffAt = new HashMap<>();

    /** Number of clients with a debt in each network. */
    private final Map<AddressRange, Integer> networks = new HashMap<>();

    /** The time at which the debt of all other machines together is paid off. */
    private long remotePaidOffAt;

    private long cleanedAt;
    private int factor = 1;

    /** Creates a budget that never shrinks. */
    public WorkBudget(Clocks clocks) {
        this(clocks, () -> 1);
    }

    /**
     * Creates a budget in which no client has a debt.
     *
     * @param shedding the number by which the share of other machines is divided now
     */
    public WorkBudget(Clocks clocks, IntSupplier shedding) {
        this.shedding = shedding;
        this.clocks = clocks;
        this.cleanedAt = clocks.nanos().getAsLong();
        this.remotePaidOffAt = cleanedAt;
    }

    /** The time of the monotonic clock by which debts shrink. */
    public long nanos() {
        return clocks.nanos().getAsLong();
    }

    /** How long a client has to wait for its next call, in nanoseconds; 0 if it does not have to. */
    public synchronized long waitNanos(Origin from) {
        long own = ownWaitNanos(from);
        return from.equals(Origin.LOOPBACK) ? own : Math.max(own, remotePaidOffAt - nanos() - COMMON_BURST_NANOS);
    }

    /** The wait for the client's own debt alone. That is enough if each task is short, and light clients never wait. */
    public synchronized long ownWaitNanos(Origin from) {
        long now = nanos();
        followShedding(now);
        return Math.max(0, paidOffAt.getOrDefault(account(from), now) - now - BURST_NANOS);
    }

    /** Whether the node sheds load, and this client has used up a share of its own. */
    public synchronized boolean isShed(Origin from) {
        return ownWaitNanos(from) > 0 && factor > 1 && paidOffAt.containsKey(from) && !from.equals(Origin.LOOPBACK);
    }

    /** Whether this client is shed and deep in debt, and delays have not kept all other machines together near their share. */
    public synchronized boolean isOverrun(Origin from) {
        return isShed(from) && ownWaitNanos(from) > OVERRUN_NANOS && remotePaidOffAt - nanos() > OVERRUN_NANOS;
    }

    /** Debts shrink as the shares grow back. Else a stall of seconds would delay clients for minutes. */
    private void followShedding(long now) {
        int before = factor;
        factor = shedding.getAsInt();
        if (factor < before) {
            LongUnaryOperator shrunk = when -> now + (when - now) * factor / before;
            paidOffAt.replaceAll((client, when) -> client.equals(Origin.LOOPBACK) ? when : shrunk.applyAsLong(when));
            remotePaidOffAt = shrunk.applyAsLong(remotePaidOffAt);
        }
    }

    /**
     * Runs a task on this thread, and charges a client for it. Another machine also pays for the time in which the task
     * waited for a core. So on a busy machine it gets less, and the replica's thread need not compete with many.
     *
     * @param times factor of the charge: above 1 for work that is less urgent
     */
    public void run(Origin from, int times, Runnable task) {
        long begin = clocks.nanos().getAsLong();
        long cpuBegin = clocks.cpuNanos().getAsLong();
        try {
            task.run();
        } finally {
            long cpu = clocks.cpuNanos().getAsLong() - cpuBegin;
            long elapsed = from.equals(Origin.LOOPBACK) ? 0 : clocks.nanos().getAsLong() - begin;
            charge(from, times * Math.max(cpu, Math.min(elapsed, MAX_SLOWDOWN * cpu)));
        }
    }

    /** Charges a client for this much work, in nanoseconds. */
    public synchronized void charge(Origin from, long work) {
        long now = nanos();
        followShedding(now);
        if (!from.equals(Origin.LOOPBACK)) {
            // One long task must not delay the others: its client pays for it.
            long common = (long) REMOTE_PRICE * factor * Math.min(work, BURST_NANOS);
            remotePaidOffAt = now + Math.max(0, remotePaidOffAt - now) + common;
        }
        if (now - cleanedAt >= CLEANUP_NANOS) {
            cleanedAt = now;
            paidOffAt.values().removeIf(when -> when - now <= 0);
            networks.clear();
            paidOffAt.keySet().forEach(client -> networks.merge(client.network(), 1, Integer::sum));
        }
        Origin account = account(from);
        if (paidOffAt.putIfAbsent(account, now) == null) {
            networks.merge(account.network(), 1, Integer::sum);
        }
        long price = account.equals(Origin.LOOPBACK) ? 1 : factor * remotePrice(account.network());
        long debt = Math.max(0, paidOffAt.getOrDefault(account, now) - now) + price * work;
        paidOffAt.put(account, now + Math.min(debt, MAX_DEBT_NANOS));
    }

    /** Networks share the time equally, and so do the clients of one network. */
    private long remotePrice(AddressRange network) {
        int remote = networks.size() - (networks.containsKey(AddressRange.LOOPBACK) ? 1 : 0);
        return (long) REMOTE_PRICE * remote * networks.getOrDefault(network, 1);
    }

    private Origin account(Origin from) {
        return paidOffAt.size() < MAX_ACCOUNTS || paidOffAt.containsKey(from) ? from : OTHERS;
    }
}
