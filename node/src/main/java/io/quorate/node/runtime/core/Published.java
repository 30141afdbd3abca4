package io.quorate.node.runtime.core;

import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the replica's thread publishes for all other threads: a recent snapshot, and its position. Parts that are
 * created before the replica may keep this object, but must not read it yet.
 */
public final class Published {
    /** Copying a full mempool for each snapshot would delay the replica. */
    private static final int MAX_PENDING = 1_000;

    private volatile List<Transaction> pending = List.of();
    private volatile @Nullable ReplicaSnapshot snapshot;
    private volatile @Nullable ReplicaPosition position;
    private volatile Height height = Height.ZERO;

    /** Publishes the state of the replica; only its own thread calls this, or the one that creates it. */
    void update(Replica replica) {
        ReplicaPosition before = position;
        position = before == null ? ReplicaPosition.of(replica) : before.next(replica);
        snapshot = replica.snapshot();
        pending = replica.pending(MAX_PENDING);
    }

    /**
     * Publishes only the position, which verification needs at once. Returns whether the validator sets have changed.
     */
    boolean updatePosition(Replica replica) {
        ReplicaPosition before = position();
        position = before.next(replica);
        height = replica.height();
        return sets() != before.sets();
    }

    /** The position after the last complete step. */
    public ReplicaPosition position() {
        return existing(position);
    }

    /** The final height after the last complete step. */
    public Height height() {
        return height;
    }

    /** A recent snapshot of the replica. */
    public ReplicaSnapshot snapshot() {
        return existing(snapshot);
    }

    /** The oldest transactions of the mempool, as recent as the snapshot. */
    public List<Transaction> pending() {
        return pending;
    }

    /** The validator sets after the last complete step. */
    public EpochSets sets() {
        return position().sets();
    }

    private static <T> T existing(@Nullable T published) {
        if (published == null) {
            throw new IllegalStateException("read before the replica exists");
        }
        return published;
    }
}
