package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.consensus.TransactionSource;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Shows the {@link TransactionPool} to consensus, which names validators by their indexes and knows no peers. */
record PoolAdapter(TransactionPool pool, Peers peers, Supplier<ConsensusState> state) implements TransactionSource {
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
        return pool.enter(leader, state.get().epoch().set(), inFlight, notBeforeHead(now));
    }

    @Override
    public boolean isStarved(int views, BlockTime now) {
        return pool.isStarved(views, notBeforeHead(now));
    }

    @Override
    public void markOverdue() {
        pool.markOverdue();
    }

    @Override
    public boolean hasOverdue(BlockTime now) {
        return pool.hasOverdue(notBeforeHead(now));
    }

    private BlockTime notBeforeHead(BlockTime now) {
        return BlockTime.max(now, state.get().head().header().time());
    }

    @Override
    public boolean isPending(List<Block> inFlight, BlockTime now) {
        return pool.isPending(inFlight, notBeforeHead(now));
    }

    @Override
    public void remind(ValidatorIndex leader, List<Block> inFlight, BlockTime now) {
        pool.remind(peers.of(leader, state.get().epoch().set()), inFlight, notBeforeHead(now));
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
