package io.quorate.node.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Limits the processor time that each client may use (operations.md, HTTP). Used time becomes a debt, which shrinks as time
 * passes. A client whose debt exceeds the burst has to wait. Programs on this machine together get one core. All other machines
 * together get half a core, divided equally among those in debt, so that light users wait only while many heavy ones use it up.
 *
 * <p>While blocks are late, consensus may need the cores: then other machines get a fortieth of one. Thread-safe.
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

    private static final int PRICE_WHILE_LATE = 40;

    /** Half a second of work: enough to ask a halted validator what is wrong, though its code is not compiled yet. */
    private static final long BURST_WHILE_LATE_NANOS = 20 * BURST_NANOS;

    private static final long MAX_DEBT_WHILE_LATE_NANOS = 60 * BURST_NANOS;

    private static final int REMOTE_PRICE = 2;
    private static final long CLEANUP_NANOS = 100_000_000;

    /** Maximum number of clients with a debt of their own; all further ones share one. */
    private static final int MAX_ACCOUNTS = 4_096;

    private static final Origin OTHERS = Origin.named("others");

    private final Clocks clocks;
    private final BooleanSupplier blocksAreLate;
    /** The time at which the debt of each client is paid off. Clients without debt are absent. */
    private final Map<Origin, Long> paidOffAt = new HashMap<>();

    /** Number of clients with a debt in each network. */
    private final Map<AddressRange, Integer> networks = new HashMap<>();

    /** The time at which the debt of all other machines together is paid off. */
    private long remotePaidOffAt;

    /** The same for their work while blocks are late. That debt counts only as long as they are. */
    private long latePaidOffAt;

    private long cleanedAt;

    /** Creates a budget that does not depend on consensus. */
    public WorkBudget(Clocks clocks) {
        this(clocks, () -> false);
    }

    /** Creates a budget in which no client has a debt. */
    public WorkBudget(Clocks clocks, BooleanSupplier blocksAreLate) {
        this.blocksAreLate = blocksAreLate;
        this.clocks = clocks;
        this.cleanedAt = clocks.nanos().getAsLong();
        this.remotePaidOffAt = cleanedAt;
        this.latePaidOffAt = cleanedAt;
    }

    /** How long a client has to wait for its next call, in nanoseconds; 0 if it does not have to. */
    public synchronized long waitNanos(Origin from) {
        long now = clocks.nanos().getAsLong();
        long own = paidOffAt.getOrDefault(account(from), now) - now - BURST_NANOS;
        long common = from.equals(Origin.LOOPBACK) ? 0 : remotePaidOffAt - now - COMMON_BURST_NANOS;
        // The wait for consensus is short, as it ends with the next final block.
        return Math.max(yieldsToConsensus(from, now) ? BURST_NANOS / 2 : 0, Math.max(own, common));
    }

    /** Whether a client has to wait because blocks are late. */
    private boolean yieldsToConsensus(Origin from, long now) {
        return latePaidOffAt - now > BURST_WHILE_LATE_NANOS
                && !from.equals(Origin.LOOPBACK)
                && blocksAreLate.getAsBoolean();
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
        long price = account.equals(Origin.LOOPBACK) ? 1 : remotePrice(account.network());
        if (!account.equals(Origin.LOOPBACK)) {
            // One long task must not delay the others: its client pays for it.
            remotePaidOffAt = now + Math.max(0, remotePaidOffAt - now) + REMOTE_PRICE * Math.min(work, BURST_NANOS);
            if (blocksAreLate.getAsBoolean()) {
                long debt = Math.max(0, latePaidOffAt - now) + PRICE_WHILE_LATE * work;
                latePaidOffAt = now + Math.min(debt, MAX_DEBT_WHILE_LATE_NANOS);
            }
        }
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
