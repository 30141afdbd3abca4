package io.quorate.simulator.cluster;

import io.quorate.protocol.checkpoint.CheckpointWriter;
import io.quorate.protocol.checkpoint.StateDisk;
import io.quorate.protocol.checkpoint.StateRecovery;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.memory.MemoryStateDisk;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.time.SeededRandom;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes the state of an honest node in checkpoints, and recovers it at each start, with the node's own code. The
 * node's store keeps the state of each commit at once. The recovered state must equal that one, entry by entry.
 */
final class DeferredState implements StateRecovery.Memory {

    private final MemoryDisk disk;
    private final MemoryBlockStore store;
    private final SeededRandom random;
    private MemoryStateDisk stateDisk;

    /** What has changed since the last checkpoint began. A stop loses it, and the writer too. */
    private TreeMap<StateKey, Optional<byte[]>> recent = new TreeMap<>();

    private TreeNode recentTree = TreeNode.UNCHANGED;
    private Optional<CheckpointWriter> writer = Optional.empty();

    /** Number of blocks between checkpoints; 0 for none. */
    private int interval;

    DeferredState(MemoryDisk disk, MemoryBlockStore store, SeededRandom random) {
        this.disk = disk;
        this.store = store;
        this.random = random;
        this.stateDisk = new MemoryStateDisk(disk, store);
    }

    MemoryStateDisk disk() {
        return stateDisk;
    }

    /** The store has a new content, without a checkpoint. */
    void replaceDisk() {
        stateDisk = new MemoryStateDisk(disk, store);
    }

    /** From now on a checkpoint begins at each height that is a multiple of this number, unless one is under way. */
    void checkpointEvery(int blocks) {
        interval = blocks;
    }

    /** In a node another thread writes checkpoints. Here any number of its steps comes after each commit. */
    void committed(Commit commit) {
        commit.changes().forEach(recent::put);
        graft(commit.changes().tree());
        if (interval > 0
                && commit.block().height().number() % interval == 0
                && writer.map(CheckpointWriter::isDone).orElse(true)) {
            Iterator<StateDisk.Change> changes = recent.entrySet().stream()
                    .map(entry -> new StateDisk.Change(entry.getKey().toBytes(), entry.getValue()))
                    .iterator();
            writer = Optional.of(new CheckpointWriter(
                    stateDisk,
                    new StateDisk.Checkpoint(
                            commit.block().height(), commit.block().header().stateRoot(), changes, recentTree)));
            recent = new TreeMap<>();
            recentTree = TreeNode.UNCHANGED;
        }
        writer.ifPresent(running -> {
            while (!running.isDone() && random.happens(0.7)) {
                running.step();
            }
        });
    }

    /** Recovers the state, as a node does at its start, and compares it with that of the store. */
    void recover(int node) {
        recent = new TreeMap<>();
        recentTree = TreeNode.UNCHANGED;
        writer = Optional.empty();
        String recovery = "node " + node + " recovers its state at height " + store.height();
        var _ = StateRecovery.replayLog(stateDisk, store.height(), this);
        StateRecovery.updateTree(this);
        if (!root().equals(store.state().root())) {
            throw new Violation(Invariant.EQUAL_STATES, recovery + " with a wrong root");
        }
        Stream.of(store.keys(), stateDisk.keys(), recent.keySet())
                .flatMap(keys -> keys.stream())
                .filter(key -> !Arrays.equals(
                        get(key).orElse(null), store.state().get(key).orElse(null)))
                .findFirst()
                .ifPresent(key -> {
                    throw new Violation(Invariant.EQUAL_STATES, recovery + " with a wrong entry " + key);
                });
    }

    @Override
    public Optional<byte[]> get(StateKey key) {
        return Optional.ofNullable(recent.get(key)).orElseGet(() -> stateDisk.get(key));
    }

    @Override
    public void put(StateKey key, Optional<byte[]> value) {
        recent.put(key, value);
    }

    @Override
    public <T> T readTree(Function<TreeNode, T> reader) {
        return stateDisk.readTree(stored -> reader.apply(StateTree.stack(List.of(recentTree), stored)));
    }

    @Override
    public void graft(TreeNode delta) {
        recentTree = StateTree.merge(delta, recentTree);
    }

    @Override
    public Iterator<StateKey> changed() {
        return List.copyOf(recent.keySet()).iterator();
    }
}
