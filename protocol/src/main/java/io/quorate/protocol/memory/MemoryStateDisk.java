package io.quorate.protocol.memory;

import io.quorate.protocol.checkpoint.StateDisk;
import io.quorate.protocol.checkpoint.StateLog;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateIndex;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Height;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The checkpoints of a {@link MemoryBlockStore}, and their log. A record of the log is durable exactly if its commit
 * is. Each write is a call of the disk, so a kill may come before and after it. Not thread-safe.
 */
public final class MemoryStateDisk implements StateDisk, ReadableState {
    private final MemoryDisk disk;
    private final MemoryBlockStore store;
    private final StateIndex index;
    private final Map<StateKey, byte[]> checkpoint = new LinkedHashMap<>();

    /** The first height of the log after each truncation, by the height of the store's head at that time. */
    private final TreeMap<Long, Long> truncations = new TreeMap<>();

    private boolean damaged;

    /** A disk without a checkpoint, whose log has all commits of the store. */
    public MemoryStateDisk(MemoryDisk disk, MemoryBlockStore store, StateIndex index) {
        this.disk = disk;
        this.store = store;
        this.index = index;
    }

    /** The value of a key in the last checkpoint. */
    @Override
    public Optional<byte[]> get(StateKey key) {
        return Optional.ofNullable(checkpoint.get(key));
    }

    /** The keys of the last checkpoint. */
    public Set<StateKey> keys() {
        return Collections.unmodifiableSet(checkpoint.keySet());
    }

    @Override
    public void sync() {
        store.sync();
    }

    @Override
    public void write(Iterator<Change> changes) {
        disk.write(() -> changes.forEachRemaining(change -> {
            StateKey key = StateKey.of(change.key());
            change.value().ifPresentOrElse(value -> checkpoint.put(key, value), () -> checkpoint.remove(key));
        }));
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
            store.at(new Height(height)).ifPresent(commit -> reader.accept(StateLog.encode(commit.changes(), index)));
        }
    }

    /** Follows a power loss of the store: even a synced truncation is lost, unless a later commit has survived. */
    public void losePower() {
        truncations.tailMap(store.height().number(), true).clear();
    }

    /** Makes the next start fail, if there is a checkpoint. A real store may find damage later, when it reads that part. */
    public void corrupt() {
        damaged = !checkpoint.isEmpty();
    }
}
