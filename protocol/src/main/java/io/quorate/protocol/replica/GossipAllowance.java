package io.quorate.protocol.replica;

import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.replica.TransactionRouter.Arrival;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Keeps the gossip of a member's transactions from running far ahead of what the chain takes of them (network.md, The gossip
 * of a member). Transactions that never become final cost their signer no storage budget, so nothing else would keep it from
 * filling links of any speed with them.
 *
 * <p>A transaction that exceeds the allowance stays in the mempool, and is forwarded later. Not thread-safe.
 */
final class GossipAllowance {
    /** A member may have the bytes of this many full blocks forwarded and not final. */
    private static final int BLOCKS = 4;

    /** What each tick forgives. It is the longest transaction, so that a member's oldest one waits for at most a tick. */
    private static final long BYTES_PER_TICK = Transaction.MAX_BYTES;

    private final Offenders offenders;

    /** The accounts that are not settled. A member's lane has its own, which a stolen instance key cannot use up. */
    private final Map<ResourceScope, Account> accounts = new LinkedHashMap<>();

    /** The pending transactions that were not charged, because they wait or were given up. */
    private final Map<TransactionId, Entry> withheld = new LinkedHashMap<>();

    private record Waiting(Entry entry, Arrival arrival) {}

    private static final class Account {
        private final Map<TransactionId, Waiting> waiting = new LinkedHashMap<>();
        private long debt;
    }

    GossipAllowance(Offenders offenders) {
        this.offenders = offenders;
    }

    private Account account(Entry entry) {
        return accounts.computeIfAbsent(
                ResourceScope.signer(entry.share().member(), entry.share().lane()), first -> new Account());
    }

    /** Charges for a transaction that has just entered the mempool, or withholds it. */
    void added(Entry entry, Arrival arrival, BlockLimits limits) {
        Account account = account(entry);
        TransactionId id = entry.transaction().id();
        account.waiting.remove(id);
        if (account.waiting.isEmpty() && hasRoom(account, limits)) {
            withheld.remove(id);
            account.debt += entry.transaction().size();
        } else {
            withheld.put(id, entry);
            account.waiting.put(id, new Waiting(entry, arrival));
        }
    }

    private static boolean hasRoom(Account account, BlockLimits limits) {
        return account.debt < (long) BLOCKS * limits.bytes();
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
            for (Iterator<Waiting> waiting = account.waiting.values().iterator();
                    waiting.hasNext() && hasRoom(account, limits); ) {
                Waiting next = waiting.next();
                waiting.remove();
                if (isPending(next.entry()) && isWorthSending.test(next.entry().transaction())) {
                    withheld.remove(next.entry().transaction().id());
                    account.debt += next.entry().transaction().size();
                    released.add(next.arrival());
                }
            }
        }
        return released;
    }

    private static boolean isPending(Entry entry) {
        return entry.pending().transaction().isPresent();
    }

    /** Forgives a little of each debt, and reports the members whose withheld transactions have ended without being final. */
    void onTick() {
        for (Iterator<Entry> entries = withheld.values().iterator(); entries.hasNext(); ) {
            Entry entry = entries.next();
            if (!isPending(entry)) {
                entries.remove();
                account(entry).waiting.remove(entry.transaction().id());
                offenders.flooded(entry.share().member());
            }
        }
        accounts.values().forEach(account -> account.debt = Math.max(0, account.debt - BYTES_PER_TICK));
        accounts.values().removeIf(account -> account.debt == 0 && account.waiting.isEmpty());
    }
}
