package io.quorate.protocol.port;

import io.quorate.protocol.tree.LeafChange;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The state changes of a block: for each changed key its new value, or empty if deleted; and the delta of the tree.
 * Immutable.
 */
public final class StateChanges {
    public static final StateChanges NONE = new StateChanges(new TreeMap<>());

    /** Estimated memory of an entry without the bytes of its key and value. */
    private static final long ENTRY_BYTES = 128;

    private final Map<StateKey, Optional<byte[]>> changes;

    private final TreeNode tree;

    /** Changes that leave the tree as it is. Copies the map (not the arrays). */
    public StateChanges(Map<StateKey, Optional<byte[]>> changes) {
        this(changes, TreeNode.UNCHANGED);
    }

    private StateChanges(Map<StateKey, Optional<byte[]>> changes, TreeNode tree) {
        this.changes = new LinkedHashMap<>(changes);
        this.tree = tree;
    }

    /** Changes of a state, with the delta of its tree. Copies the map (not the arrays). */
    public static StateChanges of(MerkleState parent, Map<StateKey, Optional<byte[]>> changes) {
        List<LeafChange> leaves = new ArrayList<>();
        changes.forEach((key, value) -> {
            if (key.isProven()) {
                leaves.add(LeafChange.of(key.toBytes(), value));
            }
        });
        return new StateChanges(changes, parent.readTree(root -> StateTree.update(root, leaves)));
    }

    /** The delta of the tree. */
    public TreeNode tree() {
        return tree;
    }

    /** A copy of the changes in key order. {@link #forEach} is cheaper. */
    public SortedMap<StateKey, Optional<byte[]>> entries() {
        return new TreeMap<>(changes);
    }

    /** Visits the changes in the order of the map that they were made of. */
    public void forEach(BiConsumer<StateKey, Optional<byte[]>> visitor) {
        changes.forEach(visitor);
    }

    /** The change of a key; empty if the key did not change. */
    public Optional<Optional<byte[]>> of(StateKey key) {
        return Optional.ofNullable(changes.get(key));
    }

    /** Estimated memory use, in bytes. */
    public long footprint() {
        long bytes = StateTree.footprint(tree);
        for (Map.Entry<StateKey, Optional<byte[]>> entry : changes.entrySet()) {
            Optional<byte[]> value = entry.getValue();
            bytes += ENTRY_BYTES + entry.getKey().length() + (value.isPresent() ? value.get().length : 0);
        }
        return bytes;
    }

    /** The state that results from applying these changes to {@code parent}. */
    public MerkleState over(MerkleState parent) {
        return stack(List.of(this), parent);
    }

    /** The state that results from applying the changes of consecutive blocks to {@code base}. */
    public static MerkleState stack(List<StateChanges> newestFirst, MerkleState base) {
        return new Stacked(newestFirst, base);
    }

    private record Stacked(List<StateChanges> newestFirst, MerkleState base) implements MerkleState {
        @Override
        public Optional<byte[]> get(StateKey key) {
            for (StateChanges block : newestFirst) {
                Optional<byte[]> change = block.changes.get(key);
                if (change != null) {
                    return change;
                }
            }
            return base.get(key);
        }

        @Override
        public boolean hasExecuted(Transaction transaction) {
            StateKey key = IndexedTransaction.key(transaction.id());
            for (StateChanges block : newestFirst) {
                if (block.changes.containsKey(key)) {
                    return true;
                }
            }
            return base.hasExecuted(transaction);
        }

        @Override
        public StorageException damaged(String what) {
            return base.damaged(what);
        }

        @Override
        public <T> T readTree(Function<TreeNode, T> reader) {
            List<TreeNode> deltas = newestFirst.stream().map(StateChanges::tree).toList();
            return base.readTree(root -> reader.apply(StateTree.stack(deltas, root)));
        }
    }
}
