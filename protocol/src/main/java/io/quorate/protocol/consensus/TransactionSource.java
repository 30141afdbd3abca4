package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.List;
import java.util.function.Predicate;

/** The pending transactions, as consensus sees them. */
public interface TransactionSource {
    /**
     * Offers the pending transactions in the order in which a block should take them.
     *
     * @param block returns false if a transaction does not fit, and is then offered no more of that transaction's source
     */
    void offerPending(Predicate<Transaction> block);

    /** Returns how many transactions have become available to a leader since this replica started. */
    long arrivals();

    /** Returns whether far fewer transactions are pending than lately, not counting those of blocks that are not final. */
    boolean expectsMore(int inFlight);

    /** Repeats stale transactions to the leader of a view that was just entered. Returns whether any {@link #isPending}. */
    boolean enter(ValidatorIndex leader, List<Block> inFlight, BlockTime now);

    /** Returns whether a transaction that leaders can propose has been pending for more than a number of views, in which no older one of its source has left. */
    boolean isStarved(int views, BlockTime now);

    /** Marks all pending transactions as overdue. */
    void markOverdue();

    /** Returns whether an overdue transaction is pending that leaders can propose. */
    boolean hasOverdue(BlockTime now);

    /** Returns whether a transaction is pending that leaders can propose, and that is in none of the blocks. */
    boolean isPending(List<Block> inFlight, BlockTime now);

    /** Sends a reminder toward the leader of the current view, and the oldest such transaction if there is one. */
    void remind(ValidatorIndex leader, List<Block> inFlight, BlockTime now);

    /** Returns whether a reminder of a round has arrived. */
    boolean isReminded(Round round);

    /** Removes transactions, because this replica's block could hold none of them. */
    void drop(List<Transaction> transactions);

    /** Removes a transaction for good, because a block with it alone could not be executed. That is a bug. */
    void ban(Transaction culprit);

    /** Notes that a block which this replica built with these transactions was notarized. */
    void accepted(Round round, List<Transaction> transactions);

    /** Notes that the view of such a block was nullified, and that more than a third of the power never voted for it. */
    void rejected(Round round, List<Transaction> transactions, BlockTime now);
}
