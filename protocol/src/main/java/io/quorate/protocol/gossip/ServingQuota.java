package io.quorate.protocol.gossip;

import io.quorate.protocol.types.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Limits the cost of answering the requests of each peer, and of all non-validators together. The cost of each answer
 * is added to the peer's debt, and each tick pays some of it off. Requests of a peer with too much debt are dropped;
 * the peer will ask again.
 *
 * <p>Peer ids cost nothing. So an untrusted peer has a debt of its own only once it has stayed for {@link #PROBATION_TICKS};
 * until then it shares one with all new peers. An untrusted peer that leaves is forgotten. A validator's debt survives a
 * disconnect. Not thread-safe.
 */
public final class ServingQuota {
    /** A peer is served while its debt is below this many bytes. Each tick pays off as much for each validator. */
    private static final int PEER_QUOTA_BYTES = 4 << 20;

    /**
     * Each tick pays off this many bytes for all other peers together. While their total debt is higher, only those
     * without any debt are served. The smallest debts are paid first, so that modest peers are served however much
     * others ask for.
     */
    private static final int UNTRUSTED_QUOTA_BYTES = 4 << 20;

    /** A new peer gets an account of its own after this many ticks, which is five seconds. */
    static final int PROBATION_TICKS = 20;

    private final Map<PeerId, Account> validators = new TreeMap<>();
    private final Map<PeerId, Account> untrusted = new TreeMap<>();
    private final Account newPeers = new Account();
    private long untrustedDebt;

    private static final class Account {
        private long debt;
        private long ticks;
    }

    /** Returns whether a peer may be served, and if so adds {@code bytes} to its debt. */
    public boolean tryCharge(PeerId peer, boolean validator, long bytes) {
        long before = account(peer, validator).debt;
        if (before >= PEER_QUOTA_BYTES || (!validator && before > 0 && untrustedDebt >= UNTRUSTED_QUOTA_BYTES)) {
            return false;
        }
        charge(peer, validator, bytes);
        return true;
    }

    /** Adds the cost of an answer, which is known only afterwards. */
    public void charge(PeerId peer, boolean validator, long bytes) {
        account(peer, validator).debt += bytes;
        untrustedDebt += validator ? 0 : bytes;
    }

    private Account account(PeerId peer, boolean validator) {
        Account own = (validator ? validators : untrusted).computeIfAbsent(peer, first -> new Account());
        return validator || own.ticks >= PROBATION_TICKS ? own : newPeers;
    }

    /** Pays off the debts of one tick, and forgets the peers that are neither validators nor {@code connected}. */
    public void refill(Predicate<PeerId> connected) {
        validators.values().forEach(account -> account.debt -= PEER_QUOTA_BYTES);
        validators.values().removeIf(account -> account.debt <= 0);
        untrusted.keySet().removeIf(connected.negate());
        List<Account> smallestFirst = new ArrayList<>(untrusted.values());
        smallestFirst.add(newPeers);
        smallestFirst.sort(Comparator.comparingLong(account -> account.debt));
        long left = UNTRUSTED_QUOTA_BYTES;
        int unpaid = smallestFirst.size();
        untrustedDebt = 0;
        for (Account account : smallestFirst) {
            long paid = Math.min(account.debt, left / unpaid--);
            left -= paid;
            account.debt -= paid;
            account.ticks++;
            untrustedDebt += account.debt;
        }
    }
}
