package io.quorate.apps.abci.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import io.quorate.crypto.hash.Hash;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A store in memory that can lose what was not synced. */
final class ModelAdapterStore implements AdapterStore {
    private final NavigableMap<Long, AbciBlock> blocks = new TreeMap<>();
    private final Map<Long, EntryRecord> entries = new TreeMap<>();
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private final Runnable beforeWrite;
    private boolean blockOpen;

    ModelAdapterStore(Runnable beforeWrite) {
        this.beforeWrite = beforeWrite;
    }

    void cutPower(SplittableRandom random) {
        for (int lost = random.nextInt(undo.size() + 1); lost > 0; lost--) {
            undo.pop().run();
        }
        undo.clear();
    }

    @Override
    public Optional<AbciBlock> block(long height) {
        return Optional.ofNullable(blocks.get(height));
    }

    @Override
    public Optional<EntryRecord> entry(long index) {
        return Optional.ofNullable(entries.get(index));
    }

    @Override
    public boolean hasSucceeded(Hash tx, long maxHeight) {
        return blocks.headMap(maxHeight, true).values().stream()
                .flatMap(block -> block.getTxsList().stream())
                .map(BatchFormat::txHash)
                .anyMatch(tx::equals);
    }

    @Override
    public void putBlock(AbciBlock block) {
        beforeWrite.run();
        long height = block.getAfter().getHeight();
        assertThat(blocks.isEmpty() || blocks.lastKey() == height - 1).isTrue();
        blocks.put(height, block);
        undo.clear();
    }

    @Override
    public void putEntry(EntryRecord entry) {
        beforeWrite.run();
        EntryRecord before = entries.put(entry.getIndex(), entry);
        undo.push(() -> entries.compute(entry.getIndex(), (index, now) -> before));
    }

    @Override
    public void truncate(long height) {
        while (blocks.higherKey(height) != null) {
            beforeWrite.run();
            Map.Entry<Long, AbciBlock> removed = blocks.pollLastEntry();
            undo.push(() -> blocks.put(removed.getKey(), removed.getValue()));
        }
    }

    @Override
    public boolean isBlockOpen() {
        return blockOpen;
    }

    @Override
    public void setBlockOpen(boolean open) {
        beforeWrite.run();
        boolean before = blockOpen;
        blockOpen = open;
        undo.push(() -> blockOpen = before);
    }
}
