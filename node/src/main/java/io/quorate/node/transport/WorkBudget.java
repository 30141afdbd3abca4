package io.quorate.node.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;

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
        long now = clocks.nanos().getAsLong();
        long common = from.equals(Origin.LOOPBACK) ? 0 : remotePaidOffAt - now - COMMON_BURST_NANOS;
        return Math.max(0, Math.max(ownWait(from, now), common));
    }

    /** Whether the node sheds load, and this client has used up its own share. */
    public synchronized boolean isShed(Origin from) {
        return !from.equals(Origin.LOOPBACK)
                && shedding.getAsInt() > 1
                && ownWait(from, clocks.nanos().getAsLong()) > 0;
    }

    private long ownWait(Origin from, long now) {
        return paidOffAt.getOrDefault(account(from), now) - now - BURST_NANOS;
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
        chargeAlone(from, work);
        if (!from.equals(Origin.LOOPBACK)) {
            long now = clocks.nanos().getAsLong();
            // One long task must not delay the others: its client pays for it.
            long debt = REMOTE_PRICE * Math.min(shedding.getAsInt() * work, BURST_NANOS);
            remotePaidOffAt = now + Math.max(0, remotePaidOffAt - now) + debt;
        }
    }

    /** Charges a client, but not all other machines together. This is for work that no wait holds back. */
    public synchronized void chargeAlone(Origin from, long work) {
        long now = clocks.nanos().getAsLong();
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
        long price = account.equals(Origin.LOOPBACK) ? 1 : shedding.getAsInt() * remotePrice(account.network());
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
