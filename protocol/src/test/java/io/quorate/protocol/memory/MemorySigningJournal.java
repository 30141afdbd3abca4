package io.quorate.protocol.memory;

import io.quorate.protocol.port.SigningJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A signing journal in memory. After a crash it holds every synced entry and some prefix of the others. */
public final class MemorySigningJournal implements SigningJournal {
    private final MemoryDisk disk;
    private final int fullAt;
    private final List<Entry> durable = new ArrayList<>();
    private final List<Entry> buffered = new ArrayList<>();
    private final JournalIndex index = new JournalIndex();
    private int compactions;

    /** Creates an empty journal that counts as full once it holds a number of entries. */
    public MemorySigningJournal(MemoryDisk disk, int fullAt) {
        this.disk = disk;
        this.fullAt = fullAt;
    }

    /** Number of entries since the last sync. */
    public int unsynced() {
        return buffered.size();
    }

    /** Simulates a crash that keeps only the first {@code kept} of the entries that were not synced. */
    public void crash(int kept) {
        buffered.subList(kept, buffered.size()).clear();
        flush();
    }

    /** What survives any crash. */
    public JournalIndex durable() {
        return index;
    }

    /** How often the live entries replaced all others. */
    public int compactions() {
        return compactions;
    }

    /** Number of durable entries. */
    public int size() {
        return durable.size();
    }

    /** Replaces the content of the disk, as when an older copy of it is restored. */
    public void restore(List<Entry> entries) {
        buffered.clear();
        clearIndex();
        buffered.addAll(entries);
        flush();
    }

    private void clearIndex() {
        durable.clear();
        index.clear();
    }

    @Override
    public void recover(Consumer<Entry> reader) {
        List.copyOf(durable).forEach(reader);
    }

    /** The durable entries, oldest first. */
    public List<Entry> entries() {
        return List.copyOf(durable);
    }

    @Override
    public void append(Entry entry) {
        disk.write(() -> buffered.add(entry));
    }

    @Override
    public void sync() {
        if (!buffered.isEmpty()) {
            disk.write(this::flush);
        }
    }

    private void flush() {
        for (Entry entry : buffered) {
            durable.add(entry);
            index.add(entry);
        }
        buffered.clear();
    }

    @Override
    public boolean isFull() {
        return durable.size() >= fullAt;
    }

    @Override
    public void replace(List<Entry> live) {
        disk.write(() -> {
            compactions++;
            buffered.clear();
            clearIndex();
            for (Entry entry : live) {
                durable.add(entry);
                index.add(entry);
            }
        });
    }
}
