package io.quorate.node.p2p;

/**
 * Limits the memory of the send queues of all peers together, so that peers that do not read cannot exhaust the heap.
 * Untrusted peers get at most half of the budget, so validators are always served. {@link OutboundQueue} leaves the first
 * bytes of each lane out: with blocks of 1 MiB, up to 2.5 MiB for a peer. Thread-safe.
 */
final class SendBudget {
    /** Budget of all peers: a sixteenth of the heap that the launcher allows. */
    static final long BYTES = 64L << 20;

    /** Maximum for one peer that is neither a validator nor reserved: twice the size of a block range response. */
    static final int UNTRUSTED_BYTES = 2 << 20;

    /** What an untrusted peer's lanes of votes and of proposals each hold without the budget. */
    static final int FREE_BYTES = 512 << 10;

    private final long maxBytes;
    private long used;
    private long usedByUntrusted;

    SendBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Reserves bytes for a message; false if the budget is used up. */
    synchronized boolean tryTake(int bytes, boolean untrusted) {
        if (used + bytes > maxBytes || (untrusted && usedByUntrusted + bytes > maxBytes / 2)) {
            return false;
        }
        used += bytes;
        usedByUntrusted += untrusted ? bytes : 0;
        return true;
    }

    /** Returns bytes, with the arguments that they were taken with. */
    synchronized void release(int bytes, boolean untrusted) {
        used -= bytes;
        usedByUntrusted -= untrusted ? bytes : 0;
    }

    synchronized long used() {
        return used;
    }
}
