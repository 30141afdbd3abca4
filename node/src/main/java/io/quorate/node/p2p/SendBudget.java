package io.quorate.node.p2p;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of the send queues of all peers together, so that peers that request blocks and do not read them
 * cannot exhaust the heap. Strangers get at most half of the budget, so validators are always served. Thread-safe.
 */
final class SendBudget {
    /** Budget of all peers: a quarter of the smallest heap that a node runs with. */
    static final long BYTES = 64L << 20;

    /** Maximum for one peer that is neither a validator nor reserved: twice the size of a block range response. */
    static final int STRANGER_BYTES = 2 << 20;

    /** What a stranger's lanes of votes and of proposals each hold without the budget. */
    static final int FREE_BYTES = 512 << 10;

    private final long maxBytes;
    private final AtomicLong used = new AtomicLong();

    SendBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Reserves bytes for a message; false if the budget is used up. */
    boolean tryTake(int bytes, boolean stranger) {
        if (used.addAndGet(bytes) > (stranger ? maxBytes / 2 : maxBytes)) {
            release(bytes);
            return false;
        }
        return true;
    }

    void release(int bytes) {
        used.addAndGet(-bytes);
    }

    long used() {
        return used.get();
    }
}
