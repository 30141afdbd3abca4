package io.quorate.protocol.port;

import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Receipt.Step;
import java.util.List;
import java.util.Optional;

/**
 * A store that is being filled from a snapshot, apart from the node's {@link BlockStore}. It verifies no entry. A crash
 * may lose the latest writes, each as a whole. Failures throw {@link StorageException}. Not thread-safe.
 */
public interface StagingStore extends SortedState {
    /** Where a node keeps its one staging store. */
    interface Area {
        /** Whether there is a store, or the remains of one. */
        boolean exists();

        /** Opens the store that an earlier process has left unsealed, or else an empty one. */
        StagingStore open();

        /** Deletes the store, if there is one. It must not be open. */
        void discard();
    }

    /**
     * The blocks that a restored store begins with.
     *
     * @param genesis the genesis block with the start of epoch 1
     * @param head the block after which the state is
     * @param epoch the epoch of the next block
     * @param origin the certified headers up to the head, that included. The block that the epoch began with
     *     is among them, unless it is genesis. None if the head is the genesis block of a restarted chain
     */
    record Beginning(Commit genesis, Block head, EpochStart epoch, List<Step> origin) {
        public Beginning {
            origin = List.copyOf(origin);
        }
    }

    /** The keys under which a snapshot carries its tree. They only serve to verify the entries. */
    static StateRange treeRange() {
        return new StateRange(new byte[] {0}, new byte[] {1});
    }

    /** What the last {@link #put} has noted. */
    Optional<byte[]> progress();

    /** The state as written so far. */
    ReadableState state();

    /** The last key that is written from one key on and before another one, if any. */
    Optional<StateKey> last(byte[] from, byte[] to);

    /** Writes entries atomically with a note of the progress. */
    void put(StateChanges entries, byte[] progress);

    /** Creates an empty set with room for about so many leaves. It ends when the store is closed. */
    LeafSet leafSet(long expected);

    /** Deletes the entries from one key on up to another one, which stays. */
    void delete(byte[] from, byte[] to);

    /**
     * Builds the tree of the entries, drops the {@link #treeRange}, marks the store as complete, durably, and closes
     * it. At the node's next start it replaces the block store, unless that has reached the same height.
     *
     * @throws StorageException if the stored entries do not have the head's state root; the store is then never used
     */
    void seal(Beginning beginning);
}
