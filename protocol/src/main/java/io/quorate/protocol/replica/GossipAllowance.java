package io.quorate.protocol.replica;

import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.replica.TransactionRouter.Arrival;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Keeps a member's pending transactions from running far ahead of what the chain takes of them (network.md, The gossip of a
 * member). Transactions that never become final cost their signer no storage budget, so nothing else would keep it from filling
 * links of any speed with them.
 *
 * <p>A transaction that exceeds the allowance is <i>withheld</i>: it stays in the mempool, and is forwarded and proposed later.
 * Not thread-safe.
 */
final class GossipAllowance {
    /** A member may have the bytes of this many full blocks forwarded and not final. */
    private static final int BLOCKS = 4;

    /** What each tick forgives, and lets through whatever the debt is. No transaction of a client is longer. */
    private static final long BYTES_PER_TICK = Transaction.MAX_BYTES;

    /** A member is reported once it has had withheld transactions for 5 s. */
    private static final int TICKS_BEFORE_REPORT = 5 * Replica.TICKS_PER_SECOND;

    private final Offenders offenders;

    /** The accounts that are not settled. A member's lane has its own, which a stolen instance key cannot use up. */
    private final Map<ResourceScope, Account> accounts = new LinkedHashMap<>();

    private final Map<TransactionId, Entry> withheld = new LinkedHashMap<>();

    private record Waiting(Entry entry, Arrival arrival) {}

    private static final class Account {
        /** The withheld transactions, oldest first, without those that were given up. */
        private final Map<TransactionId, Waiting> waiting = new LinkedHashMap<>();

        private long debt;
        private long bytesInTick;
        private boolean hasWithheld;
        private int ticksWithheld;

        boolean hasRoom(BlockLimits limits) {
            return debt < allowance(limits) || bytesInTick < BYTES_PER_TICK;
        }

        void charge(Entry entry) {
            debt += entry.transaction().size();
            bytesInTick += entry.transaction().size();
        }
    }

    GossipAllowance(Offenders offenders) {
        this.offenders = offenders;
    }

    private static long allowance(BlockLimits limits) {
        return (long) BLOCKS * limits.bytes();
    }

    private Account account(Entry entry) {
        return accounts.computeIfAbsent(
                ResourceScope.signer(entry.share().member(), entry.share().lane()), first -> new Account());
    }

    /** Charges for a transaction that has just entered the mempool, or withholds it. */
    void added(Entry entry, Arrival arrival, BlockLimits limits) {
        Account account = account(entry);
        TransactionId id = entry.transaction().id();
        // It may have been evicted and sent again since the last tick.
        account.waiting.remove(id);
        withheld.remove(id);
        if (account.waiting.isEmpty() && account.hasRoom(limits)) {
            account.charge(entry);
        } else {
            withheld.put(id, entry);
            account.waiting.put(id, new Waiting(entry, arrival));
        }
    }

    boolean isWithheld(TransactionId id) {
        return withheld.containsKey(id);
    }

    /** Refunds a pending transaction that has become final. */
    void finalized(Entry entry) {
        Account account = account(entry);
        TransactionId id = entry.transaction().id();
        if (withheld.remove(id) == null) {
            account.debt = Math.max(0, account.debt - entry.transaction().size());
        }
        account.waiting.remove(id);
    }

    /**
     * Returns the withheld transactions for which there is room now, oldest first.
     *
     * @param isWorthSending false for one that expires soon. It is given up, or a flood would keep all that its member is
     *     allowed to send at the point of expiry
     */
    List<Arrival> release(BlockLimits limits, Predicate<Transaction> isWorthSending) {
        if (withheld.isEmpty()) {
            return List.of();
        }
        List<Arrival> released = new ArrayList<>();
        for (Account account : accounts.values()) {
            Iterator<Waiting> waiting = account.waiting.values().iterator();
            while (waiting.hasNext() && account.hasRoom(limits)) {
                Waiting next = waiting.next();
                waiting.remove();
                if (isPending(next.entry()) && isWorthSending.test(next.entry().transaction())) {
                    withheld.remove(next.entry().transaction().id());
                    account.charge(next.entry());
                    released.add(next.arrival());
                }
            }
        }
        return released;
    }

    private static boolean isPending(Entry entry) {
        return entry.pending().transaction().isPresent();
    }

    /** Charges for the withheld transactions that have expired, forgives a little of each debt, and reports lasting floods. */
    void onTick(BlockLimits limits, BlockTime now) {
        for (Iterator<Entry> entries = withheld.values().iterator(); entries.hasNext(); ) {
            Entry entry = entries.next();
            Account account = account(entry);
            account.hasWithheld = true;
            if (!isPending(entry)) {
                entries.remove();
                account.waiting.remove(entry.transaction().id());
                // Without this charge, what becomes final of a flood would make room for as much again.
                account.debt += now.isAfter(entry.transaction().expiry())
                        ? entry.transaction().size()
                        : 0;
            }
        }
        accounts.forEach((signer, account) -> {
            account.debt = Math.max(0, Math.min(2 * allowance(limits), account.debt) - BYTES_PER_TICK);
            account.bytesInTick = 0;
            account.ticksWithheld = account.hasWithheld ? account.ticksWithheld + 1 : 0;
            account.hasWithheld = false;
            if (account.ticksWithheld >= TICKS_BEFORE_REPORT) {
                offenders.flooded(signer.memberName().orElseThrow());
            }
        });
        accounts.values().removeIf(account -> account.debt == 0 && account.ticksWithheld == 0);
    }
}
