package io.quorate.protocol.limits;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Charges for a resource that is spent, such as processor time. What a scope spends becomes a debt of the ancestor
 * that has the limit, and is paid off as time passes. Everybody below waits while that debt exceeds the burst, so the
 * sum is bounded however many scopes there are.
 *
 * <p>Below that ancestor, siblings in debt have equal shares. A scope that is over its share at every level waits
 * already when half of the burst is used. So heavy users get all that is left over, and the other half stays for light
 * ones.
 *
 * <p>One large charge can overdraw that half too. Where the members share a limit, a member therefore never waits while
 * it is within its own share, whatever the others owe. Nobody can create members, so the sum stays bounded.
 * Thread-safe.
 */
public final class Rate {
    /** Further scopes count only against their ancestors. */
    static final int MAX_ACCOUNTS = 4_096;

    /** A task that took longer than this many times its processor time has waited for the disk or the collector. */
    private static final int MAX_SLOWDOWN = 8;

    /** How far a member's validator, and its other nodes, are below the scope of all members. */
    private static final int SENDER_DEPTH = 2;

    private static final int UNLIMITED = -1;

    private static final long SWEEP_NANOS = 100_000_000;

    private final Limit limit;
    private final WorkClocks clocks;
    private final Consumer<ResourceScope> exceeded;
    private final long burstNanos;
    private final long maxDebtNanos;
    private final Map<ResourceScope, Account> accounts = new LinkedHashMap<>();
    private long sweptAt;

    private static final class Account {
        private final @Nullable Account parent;
        private long paidOffAt;
        private int children;

        Account(@Nullable Account parent, long now) {
            this.parent = parent;
            this.paidOffAt = now;
        }

        long debt(long now) {
            return Math.max(0, paidOffAt - now);
        }
    }

    /** Creates a rate that is part of no {@link LimitTree}. */
    public Rate(Limit limit, WorkClocks clocks) {
        this(limit, clocks, scope -> {});
    }

    Rate(Limit limit, WorkClocks clocks, Consumer<ResourceScope> exceeded) {
        this.limit = limit;
        this.clocks = clocks;
        this.exceeded = exceeded;
        this.burstNanos = limit.burst().toNanos();
        this.maxDebtNanos = burstNanos / 2 + limit.maxWait().toNanos();
        this.sweptAt = nanos();
    }

    /** The time of the monotonic clock by which debts are paid off. */
    public long nanos() {
        return clocks.nanos().getAsLong();
    }

    /** The processor time that the calling thread has used, in nanoseconds. */
    public long cpuNanos() {
        return clocks.cpuNanos().getAsLong();
    }

    /** The depth of a scope's highest ancestor with a limit; {@link #UNLIMITED} if there is none. */
    private int limitedAt(ResourceScope scope) {
        for (int depth = 0; depth <= scope.depth(); depth++) {
            if (limit.at(scope.at(depth)) != Long.MAX_VALUE) {
                return depth;
            }
        }
        return UNLIMITED;
    }

    /** How long a scope has to wait before it spends more, in nanoseconds; 0 if it does not have to. */
    public long waitNanos(ResourceScope scope) {
        int top = limitedAt(scope);
        return top == UNLIMITED ? 0 : waitNanos(scope, top);
    }

    private synchronized long waitNanos(ResourceScope scope, int top) {
        long now = nanos();
        long common = debt(scope.at(top), now);
        if (common <= burstNanos / 2) {
            return 0;
        }
        long overShare = 0;
        for (int depth = top + 1; depth <= scope.depth(); depth++) {
            overShare += debt(scope.at(depth), now) > burstNanos / 2 ? 1 : 0;
        }
        long allowed = burstNanos - burstNanos / 2 * overShare / Math.max(1, scope.depth() - top);
        long excess = common - allowed;
        if (isSharedByMembers(scope, top)) {
            excess = Math.min(excess, debt(scope.at(top + SENDER_DEPTH), now) - burstNanos / 2);
        }
        return Math.min(Math.max(0, excess), limit.maxWait().toNanos());
    }

    private static boolean isSharedByMembers(ResourceScope scope, int top) {
        return scope.at(top).level() == ResourceScope.Level.MEMBERS && scope.depth() >= top + SENDER_DEPTH;
    }

    private long debt(ResourceScope scope, long now) {
        Account account = accounts.get(scope);
        return account == null ? 0 : account.debt(now);
    }

    /** Charges for what was spent, and returns the {@linkplain #waitNanos wait}. */
    public long charge(ResourceScope scope, long amount) {
        int top = limitedAt(scope);
        if (top == UNLIMITED) {
            return 0;
        }
        add(scope, top, amount);
        long wait = waitNanos(scope, top);
        if (wait > 0) {
            exceeded.accept(scope);
        }
        return wait;
    }

    /** Charges for what is about to be spent. Returns false and charges nothing if the scope has to wait. */
    public boolean tryCharge(ResourceScope scope, long amount) {
        int top = limitedAt(scope);
        if (top == UNLIMITED) {
            return true;
        }
        synchronized (this) {
            if (waitNanos(scope, top) == 0) {
                add(scope, top, amount);
                return true;
            }
        }
        exceeded.accept(scope);
        return false;
    }

    /**
     * Runs a task on this thread, charges for its processor time, and returns the {@linkplain #waitNanos wait}. A scope
     * that is not reserved also pays for the time in which the task waited for a core. So it gets less of a busy
     * machine, on which consensus needs the time.
     */
    public long run(ResourceScope scope, Runnable task) {
        if (limitedAt(scope) == UNLIMITED) {
            task.run();
            return 0;
        }
        long begin = nanos();
        long cpuBegin = cpuNanos();
        long wait;
        try {
            task.run();
        } finally {
            long cpu = cpuNanos() - cpuBegin;
            long elapsed = scope.isReserved() ? 0 : nanos() - begin;
            wait = charge(scope, Math.max(cpu, Math.min(elapsed, MAX_SLOWDOWN * cpu)));
        }
        return wait;
    }

    private synchronized void add(ResourceScope payer, int top, long amount) {
        long now = nanos();
        sweep(now);
        double price = amount * 1e9 / (double) limit.at(payer.at(top));
        double maxDebt = (double) maxDebtNanos;
        Account parent = null;
        for (int depth = top; depth <= payer.depth(); depth++) {
            ResourceScope scope = payer.at(depth);
            Account account = accounts.get(scope);
            if (account == null) {
                if (parent != null && accounts.size() >= MAX_ACCOUNTS) {
                    return;
                }
                account = new Account(parent, now);
                accounts.put(scope, account);
                if (parent != null) {
                    parent.children++;
                }
            }
            int siblings = parent == null ? 1 : parent.children;
            price *= siblings;
            // A member's own debt alone decides whether it may spend, so forgiving it early would multiply the limit.
            maxDebt *= isSharedByMembers(payer, top) ? siblings : 1;
            account.paidOffAt = now + (long) Math.min(maxDebt, (double) account.debt(now) + price);
            parent = account;
        }
    }

    private void sweep(long now) {
        if (now - sweptAt < SWEEP_NANOS) {
            return;
        }
        sweptAt = now;
        boolean removed = true;
        while (removed) {
            removed = accounts.values().removeIf(account -> {
                boolean settled = account.children == 0 && account.debt(now) == 0;
                if (settled && account.parent != null) {
                    account.parent.children--;
                }
                return settled;
            });
        }
    }

    /** Number of scopes whose debts are tracked. */
    synchronized int accounts() {
        return accounts.size();
    }
}
