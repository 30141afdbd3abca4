package io.quorate.storage.journal;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.ChainId;
import io.quorate.storage.BasePath;
import io.quorate.storage.StoredSamples;
import io.quorate.storage.files.CrashingDevice;
import io.quorate.storage.files.MemoryDirectory;
import java.util.ArrayList;
import java.util.List;

/** A journal and its marker on simulated disks. Background work runs synchronously. */
public final class CrashingJournal {
    static final JournalId ID = new JournalId(0x0102030405060708L, 0x090a0b0c0d0e0f10L);
    static final JournalId OTHER_ID = new JournalId(17, 18);
    static final JournalLimits SMALL = new JournalLimits(64 * 1024, 16 * 1024);

    final CrashingDevice device = new CrashingDevice();
    final MemoryDirectory files = new MemoryDirectory(device);
    final MemoryDirectory root = new MemoryDirectory(device);

    FileSigningJournal open() {
        return open(StoredSamples.CHAIN);
    }

    FileSigningJournal open(ChainId chain) {
        return open(chain, ID);
    }

    FileSigningJournal open(ChainId chain, JournalId fresh) {
        JournalFiles journalFiles = new JournalFiles(files, new JournalMarker(root), chain);
        return FileSigningJournal.open(journalFiles, fresh, SMALL, Runnable::run, () -> {});
    }

    List<Entry> recover() {
        return entries(open());
    }

    /** All entries of a journal. */
    public static List<Entry> entries(FileSigningJournal journal) {
        List<Entry> entries = new ArrayList<>();
        journal.recover(entries::add);
        return entries;
    }

    /** Creates a journal with these entries, each synced in a separate batch. */
    static CrashingJournal with(List<Entry> entries) {
        CrashingJournal journal = new CrashingJournal();
        FileSigningJournal open = journal.open();
        for (Entry entry : entries) {
            open.append(entry);
            open.sync();
        }
        return journal;
    }

    /** An independent copy of both disks. */
    CrashingJournal copy() {
        CrashingJournal copy = new CrashingJournal();
        copy.files.replace(
                JournalFiles.CURRENT, files.bytes(JournalFiles.CURRENT).clone());
        copy.root.replace(
                BasePath.JOURNAL_MARKER, root.bytes(BasePath.JOURNAL_MARKER).clone());
        return copy;
    }

    byte[] bytes() {
        return files.bytes(JournalFiles.CURRENT);
    }
}
