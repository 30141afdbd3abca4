package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockHeader;
import java.time.Duration;

/**
 * Measures whether empty blocks become final much faster than the block interval. See consensus.md, Idle.
 *
 * <p>Nobody's storage budget pays for an empty block, and there are many ways to ask a leader for one: a pass without a
 * transaction, or a transaction that expires on its way. So this counts the blocks, whatever caused them. It reads only
 * final headers, so that all replicas that have run for a while agree.
 */
final class EmptyBlockRate {
    /** The excess is counted in thousandths of a block. */
    private static final long BLOCK = 1_000;

    private static final long ALLOWED_PER_INTERVAL = 2 * BLOCK;
    private static final long LEADERS_WAIT = 16 * BLOCK;

    /** Lower than {@link #LEADERS_WAIT}, so that a validator that is a few blocks behind does not give up on a waiting leader. */
    private static final long TIMERS_WAIT = 8 * BLOCK;

    private static final long MAX_EXCESS = 20 * BLOCK;

    private long excess;

    /** Called for each block that becomes final, in order. */
    void finalized(BlockHeader parent, BlockHeader block, Duration interval) {
        // The bound on the time prevents an overflow; it is long enough to clear any excess.
        long elapsed = Math.min(block.time().millis() - parent.time().millis(), MAX_EXCESS * interval.toMillis());
        // A block with transactions was paid for, and honest races around it may cause an empty one.
        long change = block.transactionCount() == 0 ? BLOCK : -BLOCK;
        excess = Math.max(
                0, Math.min(MAX_EXCESS, excess + change - elapsed * ALLOWED_PER_INTERVAL / interval.toMillis()));
    }

    /** Whether a leader may propose an empty block before the block interval is over. */
    boolean allowsEarlyBlock() {
        return excess < LEADERS_WAIT;
    }

    /** Whether a validator may expect a proposal before the block interval is over. */
    boolean allowsEarlyTimers() {
        return excess < TIMERS_WAIT;
    }
}
