package io.quorate.protocol.memory;

import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.LeafSet;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StagingStore;
import io.quorate.protocol.port.StagingStore.Beginning;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.tree.LeafChange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A staging store in memory, and its area. Each write is a call of the disk, so a kill may come before and after it.
 */
public final class MemoryStaging implements StagingStore, StagingStore.Area {
    private final MemoryDisk disk;
    private final TreeMap<StateKey, byte[]> state = new TreeMap<>();
    /** All writes, to replay those that survive a power loss. */
    private final List<Runnable> writes = new ArrayList<>();

    private Optional<byte[]> progress = Optional.empty();
    private Optional<Beginning> sealed = Optional.empty();

    /** An empty area. */
    public MemoryStaging(MemoryDisk disk) {
        this.disk = disk;
    }

    /** Number of writes that a power loss may drop. */
    public int unsynced() {
        return sealed.isPresent() ? 0 : writes.size();
    }

    /** Simulates a power loss that drops the last of the {@linkplain #unsynced unsynced} writes. */
    public void losePower(int lost) {
        writes.subList(writes.size() - lost, writes.size()).clear();
        state.clear();
        progress = Optional.empty();
        writes.forEach(Runnable::run);
    }

    /**
     * Replaces the content of a store by the sealed one, if that is higher, as a node's start does. Returns whether it
     * did.
     */
    public boolean install(MemoryBlockStore store) {
        if (sealed.isEmpty()) {
            return false;
        }
        Beginning beginning = sealed.get();
        boolean higher = beginning.head().height().isAfter(store.height());
        if (higher) {

            Commit first = new Commit(
                    beginning.head(),
                    List.of(),
                    MemoryState.creating(
                            state.tailMap(StateKey.of(StagingStore.treeRange().to()))),
                    List.of(),
                    Optional.of(beginning.origin().getLast().certificate()),
                    Optional.of(beginning.epoch())
                            .filter(epoch ->
                                    epoch.block().equals(beginning.head().id())),
                    List.of());
            store.restore(sealed, List.of(first));
        }
        clear();
        return higher;
    }

    /** Empties the area without a call of the disk, as when that is replaced. */
    public void clear() {
        sealed = Optional.empty();
        losePower(writes.size());
    }

    @Override
    public boolean exists() {
        return !writes.isEmpty();
    }

    @Override
    public StagingStore open() {
        return this;
    }

    @Override
    public void discard() {
        disk.write(this::clear);
    }

    @Override
    public Optional<byte[]> progress() {
        return progress;
    }

    @Override
    public ReadableState state() {
        return key -> Optional.ofNullable(state.get(key));
    }

    @Override
    public List<StateEntry> entries(byte[] from, byte[] to, int bytes) {
        return new MemorySortedState(state).entries(from, to, bytes);
    }

    @Override
    public Optional<StateKey> last(byte[] from, byte[] to) {
        return Optional.ofNullable(state.lowerKey(StateKey.of(to))).filter(new StateRange(from, to)::contains);
    }

    @Override
    public void put(StateChanges entries, byte[] note) {
        write(() -> {
            entries.forEach(
                    (key, value) -> value.ifPresentOrElse(bytes -> state.put(key, bytes), () -> state.remove(key)));
            progress = Optional.of(note);
        });
    }

    @Override
    public LeafSet leafSet(long expected) {
        Set<ByteBuffer> leaves = new TreeSet<>();
        return new LeafSet() {
            @Override
            public void add(LeafChange leaf) {
                leaves.add(ByteBuffer.wrap(leaf.bytes()));
            }

            @Override
            public boolean contains(LeafChange leaf) {
                return leaves.contains(ByteBuffer.wrap(leaf.bytes()));
            }
        };
    }

    @Override
    public void delete(byte[] from, byte[] to) {
        write(() -> state.subMap(StateKey.of(from), StateKey.of(to)).clear());
    }

    private void write(Runnable change) {
        disk.write(() -> {
            change.run();
            writes.add(change);
        });
    }

    @Override
    public void seal(Beginning beginning) {
        disk.write(() -> sealed = Optional.of(beginning));
    }

    @Override
    public void close() {}
}
