package io.quorate.protocol.replica;

import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.consensus.TransactionSource;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.mempool.Mempool;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tells consensus what waits in the {@link TransactionPool}, and for how long. A transaction that stays pending is sent again
 * to each new leader, in case that leader has missed or dropped it.
 */
final class PendingWork implements TransactionSource {
    /** A transaction that is pending for this many views, while no older one of its member becomes final, is sent to each new leader again. */
    private static final long STALE_VIEWS = 3;

    private static final int MAX_STALE_COUNT = Limits.MAX_FORWARDED;
    private static final int MAX_STALE_BYTES = 72 * 1024;

    private final TransactionPool pool;
    private final Mempool mempool;
    private final TransactionRouter router;
    private final Reminders reminders;
    private final EpochSigner signer;
    private final Peers peers;
    private final Supplier<ConsensusState> state;

    /** The transactions with lower sequence numbers in the mempool are overdue (consensus.md, Fallback). */
    private long overdueBefore;

    PendingWork(
            TransactionPool pool,
            Mempool mempool,
            TransactionRouter router,
            Reminders reminders,
            EpochSigner signer,
            Peers peers,
            Supplier<ConsensusState> state) {
        this.pool = pool;
        this.mempool = mempool;
        this.router = router;
        this.reminders = reminders;
        this.signer = signer;
        this.peers = peers;
        this.state = state;
    }

    @Override
    public void offerPending(Predicate<Transaction> block) {
        pool.offerPending(block);
    }

    @Override
    public long arrivals() {
        return pool.addedSoFar();
    }

    @Override
    public boolean expectsMore(int inFlight) {
        return pool.expectsMore(inFlight);
    }

    @Override
    public boolean enter(ValidatorIndex leader, List<Block> inFlight, BlockTime now) {
        // consensus.md, Forwarding: a pending transaction is passed to each new leader until it is final.
        pool.onView();
        ValidatorSet set = state.get().epoch().set();
        boolean isPending = isPending(inFlight, now);
        if (isPending && !signer.key().flatMap(set::indexOf).equals(Optional.of(leader))) {
            router.repeat(stale(), peers.of(leader, set));
        }
        return isPending;
    }

    private List<Transaction> stale() {
        long mark = pool.viewsEntered() - STALE_VIEWS;

        List<Verified<Transaction>> stale = mempool.pendingSinceBefore(mark, MAX_STALE_COUNT, MAX_STALE_BYTES);
        if (stale.isEmpty()) {
            // The oldest transaction may exceed that size if it holds evidence. It is then sent alone,
            // so that it does not block the others.
            stale = mempool.pendingSinceBefore(mark, 1, Transaction.MAX_EVIDENCE_BYTES);
        }
        return stale.stream().map(Verified::value).toList();
    }

    @Override
    public boolean isStarved(int views, BlockTime now) {
        return mempool.pendingSinceBefore(pool.viewsEntered() - views, Integer.MAX_VALUE, Integer.MAX_VALUE).stream()
                .anyMatch(each -> pool.canBeProposed(each.value(), notBeforeHead(now)));
    }

    @Override
    public void markOverdue() {
        overdueBefore = mempool.nextNumber();
    }

    @Override
    public boolean hasOverdue(BlockTime now) {
        return mempool.entries().stream()
                .takeWhile(entry -> entry.number() < overdueBefore)
                .anyMatch(entry -> pool.canBeProposed(entry.transaction(), notBeforeHead(now)));
    }

    private BlockTime notBeforeHead(BlockTime now) {
        return BlockTime.max(now, state.get().head().header().time());
    }

    @Override
    public boolean isPending(List<Block> inFlight, BlockTime now) {
        return oldestProposable(inFlight, now).isPresent();
    }

    private Optional<Transaction> oldestProposable(List<Block> inFlight, BlockTime now) {
        return pool.firstProposable(mempool.transactions(), inFlight, notBeforeHead(now));
    }

    @Override
    public void remind(ValidatorIndex leader, List<Block> inFlight, BlockTime now) {
        oldestProposable(inFlight, now)
                .ifPresent(oldest -> router.remind(
                        oldest, peers.of(leader, state.get().epoch().set())));
        reminders.send(state.get().round(), leader, state.get());
    }

    @Override
    public boolean isReminded(Round round) {
        return reminders.hasArrived(round);
    }

    @Override
    public void drop(List<Transaction> transactions) {
        pool.drop(transactions);
    }

    @Override
    public void ban(Transaction culprit) {
        pool.ban(culprit);
    }

    @Override
    public void accepted(Round round, List<Transaction> transactions) {
        pool.isolation().accepted(round, transactions);
    }

    @Override
    public void rejected(Round round, List<Transaction> transactions, BlockTime now) {
        pool.isolation().rejected(round, transactions, now);
    }
}
