package io.quorate.protocol.memory;

import io.quorate.protocol.checkpoint.StateDisk;
import io.quorate.protocol.checkpoint.StateLog;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.Height;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The checkpoints of a {@link MemoryBlockStore}, and their log. A record of the log is durable exactly if its commit
 * is. Each write is a call of the disk, so a kill may come before and after it. Not thread-safe.
 */
public final class MemoryStateDisk implements StateDisk, MerkleState {
    private final MemoryDisk disk;
    private final MemoryBlockStore store;

    private final MemoryState checkpoint = new MemoryState();

    /** The first height of the log after each truncation, by the height of the store's head at that time. */
    private final TreeMap<Long, Long> truncations = new TreeMap<>();

    private boolean damaged;

    /** A disk without a checkpoint, whose log has all commits of the store. */
    public MemoryStateDisk(MemoryDisk disk, MemoryBlockStore store) {
        this.disk = disk;
        this.store = store;
    }

    /** The value of a key in the last checkpoint. */
    @Override
    public Optional<byte[]> get(StateKey key) {
        return checkpoint.get(key);
    }

    @Override
    public <T> T readTree(Function<TreeNode, T> reader) {
        return checkpoint.readTree(reader);
    }

    /** The keys of the last checkpoint. */
    public Set<StateKey> keys() {
        return checkpoint.entries().keySet();
    }

    @Override
    public void sync() {
        store.sync();
    }

    @Override
    public void write(Checkpoint next) {
        disk.write(() -> {
            next.changes().forEachRemaining(change -> checkpoint.put(StateKey.of(change.key()), change.value()));
            checkpoint.graft(next.tree());
        });
    }

    @Override
    public void truncateLog(Height last) {
        disk.write(() -> truncations.put(store.height().number(), last.number() + 1));
    }

    @Override
    public void readLog(Height last, Consumer<byte[]> reader) {
        if (damaged) {
            throw new StorageException("a checkpoint of the state is damaged: its checksum is wrong");
        }
        long first = truncations.isEmpty() ? 0 : truncations.lastEntry().getValue();
        for (long height = first; height <= last.number(); height++) {
            store.at(new Height(height)).ifPresent(commit -> reader.accept(StateLog.encode(commit.changes())));
        }
    }

    /** Follows a power loss of the store: even a synced truncation is lost, unless a later commit has survived. */
    public void losePower() {
        truncations.tailMap(store.height().number(), true).clear();
    }

    /**
     * Makes the next start fail, if there is a checkpoint. A real store may find damage later, when it reads that part.
     */
    public void corrupt() {
        damaged = !keys().isEmpty();
    }
}
