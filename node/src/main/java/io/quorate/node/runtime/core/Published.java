package io.quorate.node.runtime.core;

import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * What the replica's thread publishes for all other threads: a recent snapshot, and the validator sets. Parts that are
 * created before the replica may keep this object, but must not read it yet.
 */
public final class Published {
    private volatile @Nullable ReplicaSnapshot snapshot;
    private volatile @Nullable EpochSets sets;

    /** Publishes the state of the replica; only its own thread calls this, or the one that creates it. */
    void update(Replica replica) {
        sets = replica.epochSets();
        snapshot = replica.snapshot();
    }

    /** Publishes only the validator sets, which verification needs at once. Returns whether they have changed. */
    boolean updateSets(Replica replica) {
        EpochSets current = replica.epochSets();
        boolean changed = current != sets;
        sets = current;
        return changed;
    }

    /** A recent snapshot of the replica. */
    public ReplicaSnapshot snapshot() {
        return existing(snapshot);
    }

    /** The validator sets after the last complete step. */
    public EpochSets sets() {
        return existing(sets);
    }

    private static <T> T existing(@Nullable T published) {
        if (published == null) {
            throw new IllegalStateException("read before the replica exists");
        }
        return published;
    }
}
