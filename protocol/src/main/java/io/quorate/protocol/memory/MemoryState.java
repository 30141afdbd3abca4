package io.quorate.protocol.memory;

import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.Height;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A state and its tree on the heap. Not thread-safe. */
public final class MemoryState implements MerkleState {

    private final Map<StateKey, byte[]> entries;
    private TreeNode tree;

    /** An empty state. */
    public MemoryState() {
        this(Collections.emptyMap(), Bucket.EMPTY);
    }

    private MemoryState(Map<StateKey, byte[]> entries, TreeNode tree) {
        this.entries = new LinkedHashMap<>(entries);
        this.tree = tree;
    }

    /** Copies entries, and builds their tree. */
    public static MemoryState of(Map<StateKey, byte[]> entries) {
        MemoryState state = new MemoryState();
        state.apply(creating(entries));
        return state;
    }

    /** The changes that lead from the empty state to these entries. */
    static StateChanges creating(Map<StateKey, byte[]> entries) {
        Map<StateKey, Optional<byte[]>> all = new LinkedHashMap<>();
        entries.forEach((key, value) -> all.put(key, Optional.of(value)));
        return StateChanges.of(MerkleState.empty(), all);
    }

    /** Applies changes that were computed on this state. */
    public void apply(StateChanges changes) {
        changes.forEach(this::put);
        graft(changes.tree());
    }

    /** Applies changes, and returns what undoes them once all later ones are undone. */
    Runnable applyReversibly(StateChanges changes) {
        Map<StateKey, Optional<byte[]>> before = new LinkedHashMap<>();
        changes.forEach((key, value) -> before.put(key, get(key)));
        TreeNode treeBefore = tree;
        apply(changes);
        return () -> {
            before.forEach(this::put);
            tree = treeBefore;
        };
    }

    /** Writes or deletes an entry, and leaves the tree as it is. */
    void put(StateKey key, Optional<byte[]> value) {
        value.ifPresentOrElse(bytes -> entries.put(key, bytes), () -> entries.remove(key));
    }

    void graft(TreeNode delta) {
        tree = StateTree.merge(delta, tree);
    }

    void clear() {
        entries.clear();
        tree = Bucket.EMPTY;
    }

    /** An unmodifiable view of the entries. */
    public Map<StateKey, byte[]> entries() {
        return Collections.unmodifiableMap(entries);
    }

    public MemoryState copy() {
        return new MemoryState(entries, tree);
    }

    /** A copy, as the state after a block. */
    public StateSnapshot snapshot(Height height) {
        return new Copy(height, copy());
    }

    @Override
    public Optional<byte[]> get(StateKey key) {
        return Optional.ofNullable(entries.get(key));
    }

    @Override
    public <T> T readTree(Function<TreeNode, T> reader) {
        return reader.apply(tree);
    }

    private record Copy(Height height, MemoryState state) implements StateSnapshot {
        @Override
        public Optional<byte[]> get(StateKey key) {
            return state.get(key);
        }

        @Override
        public <T> T readTree(Function<TreeNode, T> reader) {
            return state.readTree(reader);
        }

        @Override
        public List<StateEntry> entries(byte[] from, byte[] to, int bytes) {
            return new MemorySortedState(new TreeMap<>(state.entries())).entries(from, to, bytes);
        }

        @Override
        public void close() {}
    }
}
