package io.quorate.protocol.checkpoint;

import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.Height;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Recovers the latest state from the last checkpoint and the log, at startup: {@link #replayLog}, then
 * {@link #updateTree}. The log may begin before the checkpoint: applying a change twice does no harm.
 */
public final class StateRecovery {

    /** Takes changes in memory. Reads see them first, and then the last checkpoint. */
    public interface Memory extends MerkleState {
        /** Sets the value of a key, or deletes it. */
        void put(StateKey key, Optional<byte[]> value);

        /** Applies a delta to the tree. */
        void graft(TreeNode delta);

        /** The keys that were put. */
        Iterator<StateKey> changed();
    }

    private StateRecovery() {}

    /**
     * Puts into {@code memory} the entries that the last checkpoint lacks of the state after {@code head}.
     *
     * @return the length of the log, in bytes
     * @throws IllegalArgumentException if the log is malformed
     */
    public static long replayLog(StateDisk disk, Height head, Memory memory) {
        long[] bytes = {0};
        disk.readLog(head, record -> {
            StateLog.decode(record, memory::put);
            bytes[0] += record.length;
        });
        return bytes[0];
    }

    /** Updates the paths of the replayed entries. It reads no other part of the tree. */
    public static void updateTree(Memory memory) {
        List<LeafChange> leaves = new ArrayList<>();
        memory.changed().forEachRemaining(key -> {
            if (key.isProven()) {
                leaves.add(LeafChange.of(key.toBytes(), memory.get(key)));
            }
        });
        StateTree.inBatches(leaves, batch -> memory.graft(memory.readTree(tree -> StateTree.update(tree, batch))));
    }
}
