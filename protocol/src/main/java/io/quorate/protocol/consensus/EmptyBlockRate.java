package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockHeader;
import java.time.Duration;

/**
 * Measures whether empty blocks become final much faster than the block interval. The <i>excess</i> is the number of
 * recent empty blocks beyond the allowed rate. See consensus.md, Idle.
 *
 * <p>Nobody's storage budget pays for an empty block, and there are many ways to make a leader propose one, such as a
 * pass without a transaction, or a transaction that expires on its way. So this class counts the blocks, whatever
 * caused them. It reads only final headers, so that all replicas that have run for a while agree.
 */
final class EmptyBlockRate {
    /** The excess is counted in thousandths of a block. */
    private static final long BLOCK = 1_000;

    private static final long ALLOWED_PER_INTERVAL = 2 * BLOCK;
    private static final long LEADERS_WAIT = 16 * BLOCK;

    /**
     * This threshold is lower than {@link #LEADERS_WAIT}, so that a validator that is a few blocks behind does not give
     * up on a leader that rightly waits.
     */
    private static final long TIMERS_WAIT = 8 * BLOCK;

    private static final long MAX_EXCESS = 20 * BLOCK;

    private long excess;

    /** Updates the excess. It must be called for each final block, in order. */
    void finalized(BlockHeader parent, BlockHeader block, Duration interval) {
        // The elapsed time is capped to prevent an overflow. The cap is long enough to clear any excess.
        long elapsed = Math.min(block.time().millis() - parent.time().millis(), MAX_EXCESS * interval.toMillis());
        // A block with transactions earns one empty block: it was paid for, and a pass that crosses it can honestly
        // cause one.
        long change = block.transactionCount() == 0 ? BLOCK : -BLOCK;
        excess = Math.max(
                0, Math.min(MAX_EXCESS, excess + change - elapsed * ALLOWED_PER_INTERVAL / interval.toMillis()));
    }

    /** Returns whether a leader may propose an empty block before the block interval is over. */
    boolean allowsEarlyBlock() {
        return excess < LEADERS_WAIT;
    }

    /** Returns whether a validator may expect a proposal before the block interval is over. */
    boolean allowsEarlyTimers() {
        return excess < TIMERS_WAIT;
    }
}
