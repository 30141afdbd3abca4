package io.quorate.protocol.gossip;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Keeps a large block from being sent to the same peer again while the first copy may still be on its way (network.md,
 * Gossip). Not thread-safe.
 *
 * <p>A peer repeats its request for a block until it has received and verified the block, which takes long for a large
 * one. Without this class a node would upload such a block several times, and its own proposals would wait behind the
 * copies.
 *
 * <p>The first copy may have been dropped, so the block is sent again if it is requested after a few Delta. Short
 * blocks are always sent, because a second copy of them costs less than that wait.
 */
public final class SentBlocks {
    /** A block counts as large if its transactions take more bytes than this. */
    static final int LARGE_BYTES = 64 * 1024;

    /** For this many Delta, a copy is assumed to be on its way. */
    static final int DELTAS_IN_TRANSIT = 4;

    /** Beyond this number of copies the oldest is forgotten, so its block may be sent again early. */
    private static final int CAPACITY = 4_096;

    private final Supplier<BlockTime> now;
    private final Supplier<Duration> delta;
    private final Map<Copy, BlockTime> sentAt = new LinkedHashMap<>();

    private record Copy(PeerId peer, BlockId block) implements Comparable<Copy> {
        private static final Comparator<Copy> ORDER =
                Comparator.comparing(Copy::peer).thenComparing(Copy::block);

        @Override
        public int compareTo(Copy other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * Creates an empty record.
     *
     * @param now the time of the replica's current step
     * @param delta the Delta of the current epoch
     */
    public SentBlocks(Supplier<BlockTime> now, Supplier<Duration> delta) {

        this.now = now;
        this.delta = delta;
    }

    static boolean isLarge(Block block) {
        return Block.bodySize(block.transactions()) > LARGE_BYTES;
    }

    /** Notes that a block is being sent to a peer. Returns false if it must not be, since a copy may be on its way. */
    public boolean tryRecord(PeerId peer, Block block) {
        if (!isLarge(block)) {
            return true;
        }
        Copy copy = new Copy(peer, block.id());
        BlockTime time = now.get();
        BlockTime earlier = sentAt.get(copy);
        // A clock that was set back must not prolong the wait.
        if (earlier != null
                && !earlier.isAfter(time)
                && earlier.plus(delta.get().multipliedBy(DELTAS_IN_TRANSIT)).isAfter(time)) {
            return false;
        }
        sentAt.remove(copy);
        sentAt.put(copy, time);
        if (sentAt.size() > CAPACITY) {
            sentAt.remove(sentAt.keySet().iterator().next());
        }
        return true;
    }

    /** Forgets the copies for a peer that has disconnected, because they were lost with the connection. */
    public void disconnected(PeerId peer) {
        sentAt.keySet().removeIf(copy -> copy.peer().equals(peer));
    }
}
