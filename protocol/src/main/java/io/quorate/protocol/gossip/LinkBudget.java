package io.quorate.protocol.gossip;

import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;

/**
 * Limits what a node sends to one peer on behalf of others, which is transactions and evidence (network.md, Link
 * budgets). The receiver reads more slowly from a peer that exceeds its share, and that would delay the votes on the
 * link too. This budget lies far below that share, so no third party can cause such a delay by making this node forward
 * something. Not thread-safe.
 */
public final class LinkBudget {
    /** The budget grows by this many bytes in each millisecond, which makes about 8 MB a second. */
    public static final long BYTES_PER_MILLI = 8 * 1024;

    /** The budget of an idle link grows up to this many bytes. */
    public static final long BURST_BYTES = 2 << 20;

    /** The fixed cost of a message. It limits a link to 1,000 messages a second, however short they are. */
    private static final long MESSAGE_BYTES = BYTES_PER_MILLI;

    private long balance = BURST_BYTES;
    private BlockTime refilledAt = BlockTime.EPOCH;

    /** Returns the cost of a message, in bytes. */
    public static long cost(Message message) {
        return MESSAGE_BYTES + MessageFootprint.of(message);
    }

    /** Adds the refill since the last call. A clock that was set back adds nothing. */
    void refill(BlockTime now) {
        long elapsed = Math.max(0, Math.min(now.millis() - refilledAt.millis(), Integer.MAX_VALUE));
        balance = Math.min(BURST_BYTES, balance + elapsed * BYTES_PER_MILLI);
        refilledAt = now;
    }

    /**
     * Returns whether another message may be sent. That message may overdraw the budget, so that a long one is never
     * stuck.
     */
    boolean hasRoom() {
        return balance > 0;
    }

    void spend(Message message) {
        balance -= cost(message);
    }
}
