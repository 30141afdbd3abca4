package io.quorate.protocol.gossip;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Keeps a large block from being sent to the same peer again while the first copy may still be on its way (network.md,
 * Gossip). Not thread-safe.
 *
 * <p>Three rules can each send a block that is not final yet: gossip, the relay to the next leader, and the answer to a
 * request. A leader that gives its block to only one validator triggers all three. Without this class that validator
 * would upload the block two or three times to each peer, and its own proposals would wait behind these copies.
 *
 * <p>The first copy may have been dropped, so the block is sent again if it is requested after a few Delta. Short blocks
 * are always sent, because a second copy of them costs less than that wait.
 */
public final class SentBlocks implements Network {
    /** A block counts as large if its transactions take more bytes than this. */
    static final int LARGE_BYTES = 64 * 1024;

    /** For this many Delta, a copy is assumed to be on its way. */
    static final int DELTAS_IN_TRANSIT = 4;

    /** Beyond this number of copies the oldest is forgotten, so its block may be sent again early. */
    private static final int CAPACITY = 4_096;

    private final Network network;
    private final Supplier<BlockTime> now;
    private final Supplier<Duration> delta;
    private final Map<Copy, BlockTime> sentAt = new LinkedHashMap<>();

    private record Copy(PeerId peer, BlockId block) {}

    /**
     * Wraps a network.
     *
     * @param now the time of the replica's current step
     * @param delta the Delta of the current epoch
     */
    public SentBlocks(Network network, Supplier<BlockTime> now, Supplier<Duration> delta) {
        this.network = network;
        this.now = now;
        this.delta = delta;
    }

    @Override
    public void send(PeerId peer, Message message) {
        if (message instanceof Message.ProposalMessage relayed
                && !tryRecord(peer, relayed.proposal().block())) {
            // The peer joins the leader's vote with the copy that it gets.
            network.send(peer, new Message.VoteMessage(relayed.proposal().vote()));
        } else {
            network.send(peer, message);
        }
    }

    /** Notes that a block is being sent to a peer. Returns false if it must not be, since a copy may be on its way. */
    boolean tryRecord(PeerId peer, Block block) {
        if (Block.bodySize(block.transactions()) <= LARGE_BYTES) {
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

    @Override
    public void broadcast(Message message) {
        network.broadcast(message);
    }

    @Override
    public void batch(Runnable sends) {
        network.batch(sends);
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        network.penalize(peer, peerFault, reason);
    }
}
